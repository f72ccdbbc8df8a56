package main

import (
	"encoding/json"
	"strconv"
)

// object is a request or a resource, in the JSON form of its protobuf message. The rules therefore need no generated types.
type object map[string]any

func asObject(value any) object {
	switch fields := value.(type) {
	case object:
		return fields
	case map[string]any:
		return fields
	}
	return object{}
}

func (o object) has(field string) bool { return o[field] != nil }

func (o object) text(field string) string {
	text, _ := o[field].(string)
	return text
}

// number reads a 64-bit integer, which is a string in this form.
func (o object) number(field string) int64 {
	number, _ := strconv.ParseInt(o.text(field), 10, 64)
	return number
}

func (o object) list(field string) []any {
	items, _ := o[field].([]any)
	return items
}

// child returns a nested object, or an empty one if it is missing.
func (o object) child(field string) object { return asObject(o[field]) }

func (o object) children(field string) (children []object) {
	for _, item := range o.list(field) {
		children = append(children, asObject(item))
	}
	return children
}

// take removes a field, and returns its value.
func (o object) take(field string) any {
	value := o[field]
	delete(o, field)
	return value
}

// rename moves a field of a request, if it is there, to its name in the resource.
func (o object) rename(from, to string) {
	if value := o.take(from); value != nil {
		o[to] = value
	}
}

// copy shares nothing with the original.
func (o object) copy() (result object) {
	check(json.Unmarshal(must(json.Marshal(o)), &result))
	return result
}
