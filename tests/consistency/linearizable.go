// Lets Porcupine check that each ConfigMap behaves as one register, whichever server is asked.
package main

import (
	"errors"
	"fmt"
	"time"

	"github.com/anishathalye/porcupine"
)

var errNotLinearizable = errors.New("the history is not linearizable")

// step says whether the operation can have its outcome while the register has `value`, and what it has afterwards.
func step(value string, o operation) (bool, string) {
	switch {
	case o.outcome == notFound:
		return value == "" && o.verb != create, value
	case o.verb == get:
		return value == o.answer.value, value
	case o.verb == create && o.outcome == conflict:
		return value != "", value
	case o.verb == create:
		return value == "", o.value
	case o.verb == patch:
		return value != "", o.value
	case o.outcome == conflict:
		return value != o.expected, value
	case o.outcome == unknown && value != o.expected: // a deletion that came too late
		return true, value
	}
	return value == o.expected, o.value
}

var registers = porcupine.Model{
	Partition: func(all []porcupine.Operation) [][]porcupine.Operation {
		byName := map[string][]porcupine.Operation{}
		for _, entry := range all {
			name := entry.Input.(operation).name
			byName[name] = append(byName[name], entry)
		}
		var parts [][]porcupine.Operation
		for _, part := range byName {
			parts = append(parts, part)
		}
		return parts
	},
	Init: func() any { return "" },
	Step: func(value, input, _ any) (bool, any) { return step(value.(string), input.(operation)) },
	DescribeOperation: func(input, _ any) string {
		o := input.(operation)
		return fmt.Sprintf("%s %s %s->%s at %s: %s %s", o.verb, o.name, o.expected, o.value, o.server, o.outcome,
			o.answer.value)
	},
}

// A write with an unknown outcome could take effect at any later time, and many of those make the search endless. The
// log decides them: one that is in it ends when a watcher has seen it, and the others have not happened.
func decidedOperations(h *history) []porcupine.Operation {
	collection := h.collections["configmaps"]
	writtenAt, deletedAt := map[string]int64{}, map[string]int64{}
	for _, seen := range collection.log() {
		if seen.isDeletion {
			deletedAt[seen.value] = collection.firstSeen[seen.revision]
		} else {
			writtenAt[seen.value] = collection.firstSeen[seen.revision]
		}
	}
	var decided []porcupine.Operation
	for _, o := range h.operations {
		saysNothing := o.outcome == refused || (o.verb == get && o.outcome == unknown) ||
			(o.verb == patch && o.outcome == conflict)
		if o.resource != "configmaps" || saysNothing {
			continue
		}
		if o.outcome == unknown && o.verb == discard {
			o.answered = deletedAt[o.expected]
		} else if o.outcome == unknown {
			o.answered, o.outcome = writtenAt[o.value], done
		}
		if o.answered >= o.sent {
			decided = append(decided, porcupine.Operation{ClientId: o.client, Input: o, Call: o.sent, Return: o.answered})
		}
	}
	return decided
}

// checkLinearizable draws a history that is not into `picture`, unless that is "".
func checkLinearizable(h *history, picture string) error {
	const limit = 5 * time.Minute
	operations := decidedOperations(h)
	switch porcupine.CheckOperationsTimeout(registers, operations, limit) {
	case porcupine.Ok:
		return nil
	case porcupine.Unknown:
		return errors.New("Porcupine has not come to an end")
	}
	if picture == "" {
		return errNotLinearizable
	}
	_, details := porcupine.CheckOperationsVerbose(registers, operations, limit)
	if err := porcupine.VisualizePath(registers, details, picture); err != nil {
		return fmt.Errorf("%w, and cannot be drawn: %v", errNotLinearizable, err)
	}
	return fmt.Errorf("%w; see %s", errNotLinearizable, picture)
}
