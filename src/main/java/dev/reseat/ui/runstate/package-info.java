/// Works out the state of a run for the screens: of each mount, node and database engine, and its headline.
package dev.reseat.ui.runstate;
