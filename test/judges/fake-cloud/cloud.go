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
	kind, verb string
	request    object
}

// idField is the name of the field that identifies the resource, such as "instanceId".
func (c call) idField() string { return strings.ToLower(c.kind[:1]) + c.kind[1:] + "Id" }

func (c call) isQuery() bool {
	return strings.HasPrefix(c.verb, "Get") || strings.HasPrefix(c.verb, "List")
}

func (c call) unimplemented() error {
	return status.Errorf(codes.Unimplemented, "the fake cloud has no method %s for %s", c.verb, c.kind)
}

func (c *cloud) read() *world { return loadWorld(c.file) }

func (c *cloud) edit(change func(*world)) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	w := c.read()
	change(w)
	w.save(c.file)
}

// change runs a call that is not a query. It returns the resource, and the metadata of the operation.
func (c *cloud) change(call call) (resource, metadata object, err error) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	before, after := c.read(), c.read()
	if call.verb == "Create" {
		resource = maps.Clone(call.request)
		resource["id"], resource["kind"], resource["createdAt"] = after.newID(call.kind), call.kind, "2026-01-01T00:00:00Z"
	} else if resource, err = after.find(call.kind, call.request.text(call.idField())); err != nil {
		return nil, nil, err
	}
	entry := strings.Join(strings.Fields(fmt.Sprintln(call.verb, call.kind, resource.text("name"), call.request.text("updateMask"))), " ")
	metadata = object{call.idField(): resource["id"]}

	if err = after.apply(call, resource, metadata); err == nil {
		err = after.validate(before)
	}
	if err != nil {
		before.Journal = append(before.Journal, "REFUSED "+entry)
		before.save(c.file)
		return nil, nil, err
	}
	after.Journal = append(after.Journal, entry)
	after.save(c.file)
	return resource, metadata, c.runHook(call.verb, call.kind, resource.text("id"))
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
