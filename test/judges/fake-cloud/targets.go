package main

import (
	"slices"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

func isTargetOf(instance, target object) bool {
	return target["address"] == addressOf(instance)["address"] && target["subnetId"] == interfaceOf(instance)["subnetId"]
}

// validateTargets checks that each target is the interface of a machine, and that a group has one subnet in each zone.
func (w *world) validateTargets(group object) error {
	subnets := map[any]any{}
	for _, target := range group.children("targets") {
		subnet, err := w.find("Subnet", target.text("subnetId"))
		if err != nil {
			return err
		}
		if other, exists := subnets[subnet["zoneId"]]; exists && other != subnet["id"] {
			return status.Errorf(codes.InvalidArgument, "the targets in %s are in different subnets", subnet["zoneId"])
		}
		subnets[subnet["zoneId"]] = subnet["id"]
		hasTarget := func(instance object) bool { return isTargetOf(instance, target) }
		if !w.AllowsUnusedTargets && !slices.ContainsFunc(w.all("Instance"), hasTarget) {
			return status.Errorf(codes.InvalidArgument, "no machine has the address %s in the subnet %s", target["address"], subnet["id"])
		}
	}
	return nil
}

func (w *world) removeTargetsOf(instance object) {
	if w.AllowsUnusedTargets {
		return
	}
	for _, group := range w.all("TargetGroup") {
		group["targets"] = slices.DeleteFunc(group.list("targets"), func(target any) bool { return isTargetOf(instance, asObject(target)) })
	}
}
