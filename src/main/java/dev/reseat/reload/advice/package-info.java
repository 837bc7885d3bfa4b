/// Proposes the steps that can follow a run: repair, continue or go back.
package dev.reseat.reload.advice;
