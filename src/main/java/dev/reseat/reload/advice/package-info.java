/// Holds what advice and plans know about past runs: the memory of failures, series, ways back and steps.
package dev.reseat.reload.advice;
