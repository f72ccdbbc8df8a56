package main

import (
	"fmt"
	"maps"
	"os/exec"
	"strings"
	"sync"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// cloud handles one request at a time. Each starts from the saved world, so a rejected change leaves no trace but its journal entry.
type cloud struct {
	mutex sync.Mutex
	file  string
	hook  []string
}

// call is a method of the API, such as Stop of the service for the kind Instance.
type call struct {
	Package, Kind, Verb string
	Request             object
}

// idField is the name of the field that identifies the resource, such as "instanceId".
func (c call) idField() string { return strings.ToLower(c.Kind[:1]) + c.Kind[1:] + "Id" }

func (c call) isQuery() bool {
	return strings.HasPrefix(c.Verb, "Get") || strings.HasPrefix(c.Verb, "List")
}

func (c call) unimplemented() error {
	return status.Errorf(codes.Unimplemented, "the fake cloud has no method %s for %s", c.Verb, c.Kind)
}

func (c *cloud) read() *world { return loadWorld(c.file) }

func (c *cloud) edit(change func(*world)) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	w := c.read()
	change(w)
	w.save(c.file)
}

// change runs a call that is not a query.
func (c *cloud) change(call call) (*operation, error) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	before, after := c.read(), c.read()
	// The change edits the request, and a held one is repeated.
	requested := call
	requested.Request = call.Request.copy()
	resource, err := after.find(call.Kind, call.Request.text(call.idField()))
	if call.Verb == "Create" {
		resource = maps.Clone(call.Request)
		resource["id"], resource["kind"], resource["createdAt"] = after.newID(call.Kind), call.Kind, "2026-01-01T00:00:00Z"
	} else if err != nil {
		return nil, err
	}
	entry := strings.Join(strings.Fields(fmt.Sprintln(call.Verb, call.Kind, resource.text("name"), call.Request.text("updateMask"))), " ")
	result := &operation{
		ID: "operation", Entry: entry, Call: requested, Resource: resource, Metadata: object{call.idField(): resource["id"]}, IsDone: true,
	}

	if other := before.runningOn(resource.text("id")); other != nil {
		err = status.Errorf(codes.FailedPrecondition, "another operation is in progress: %s", other.Entry)
	} else if err = after.apply(call, resource, result.Metadata); err == nil {
		err = after.validate(before)
	}
	if err != nil {
		before.Journal = append(before.Journal, "REFUSED "+entry)
		before.save(c.file)
		return nil, err
	}
	if after.Held == nil || after.Held[entry] {
		return result, c.commit(after, result)
	}
	if call.Verb != "Create" {
		// The metadata has the IDs of new rules from the start.
		if call.Verb == "UpdateRules" {
			result.Call, before.LastID = call, after.LastID
		}
		after = before
	}
	after.hold(result)
	after.save(c.file)
	return result, nil
}

// commit saves the world after an operation that has succeeded.
func (c *cloud) commit(w *world, done *operation) error {
	w.Journal = append(w.Journal, done.Entry)
	w.save(c.file)
	return c.runHook(done.Call.Verb, done.Call.Kind, done.Resource.text("id"))
}

func (c *cloud) runHook(event ...string) error {
	if len(c.hook) == 0 {
		return nil
	}
	command := exec.Command(c.hook[0], c.hook[1:]...)
	command.Args = append(command.Args, event...)
	if output, err := command.CombinedOutput(); err != nil {
		return status.Errorf(codes.Internal, "the hook of the fake cloud failed for %v: %v\n%s", event, err, output)
	}
	return nil
}
