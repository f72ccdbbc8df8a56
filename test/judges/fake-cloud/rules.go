package main

import (
	"fmt"
	"net/netip"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// validate returns the reason why the cloud would reject the change that has led from `before` to this world.
func (w *world) validate(before *world) error {
	for _, instance := range w.all("Instance") {
		if err := w.validateInstance(instance); err != nil {
			return err
		}
	}
	for _, group := range w.all("TargetGroup") {
		if err := w.validateTargets(group); err != nil {
			return err
		}
	}
	if err := w.validateClaims(); err != nil {
		return err
	}
	return w.validateQuotas(before)
}

func (w *world) validateInstance(instance object) error {
	card := interfaceOf(instance)
	for _, id := range card.list("securityGroupIds") {
		if _, err := w.find("SecurityGroup", fmt.Sprint(id)); err != nil {
			return err
		}
	}
	for _, attachment := range attachmentsOf(instance) {
		if _, err := w.findInZoneOf(instance, "Disk", attachment.text("diskId")); err != nil {
			return err
		}
	}
	subnet, err := w.findInZoneOf(instance, "Subnet", card.text("subnetId"))
	if err != nil {
		return err
	}
	if address, _ := netip.ParseAddr(addressOf(instance).text("address")); !rangeOf(subnet).Contains(address) {
		return status.Errorf(codes.InvalidArgument, "the address %s is not in the subnet %s", address, rangeOf(subnet))
	}
	return nil
}

func (w *world) findInZoneOf(instance object, kind, id string) (object, error) {
	resource, err := w.find(kind, id)
	if err == nil && resource["zoneId"] != instance["zoneId"] {
		err = status.Errorf(codes.InvalidArgument, "%s %s is in %s, not in %s", kind, id, resource["zoneId"], instance["zoneId"])
	}
	return resource, err
}

func (w *world) validateClaims() error {
	isTaken := map[string]bool{}
	for _, resource := range w.Resources {
		for _, claim := range w.claimsOf(resource) {
			if isTaken[claim] {
				return status.Errorf(codes.AlreadyExists, "%s is already in use", claim)
			}
			isTaken[claim] = true
		}
	}
	return nil
}

// claimsOf describes everything that a resource cannot share with another one.
func (w *world) claimsOf(resource object) (claims []string) {
	claim := func(format string, values ...any) { claims = append(claims, fmt.Sprintf(format, values...)) }
	if resource.has("name") {
		claim("the %s name %s in the folder %s", resource["kind"], resource["name"], resource["folderId"])
	}
	switch resource.text("kind") {
	case "Subnet":
		claim("the range %s in the network %s", rangeOf(resource), resource["networkId"])
	case "TargetGroup":
		for _, target := range resource.children("targets") {
			claim("the target %s in the subnet %s", target["address"], target["subnetId"])
		}
	case "Instance":
		network := w.Resources[interfaceOf(resource).text("subnetId")].text("networkId")
		claim("the host name %s in the network %s", resource["hostname"], network)
		claim("the address %s in the network %s", addressOf(resource)["address"], network)
		if natOf(resource).has("address") {
			claim("the public address %s", natOf(resource)["address"])
		}
		for _, attachment := range attachmentsOf(resource) {
			claim("the disk %s", attachment["diskId"])
		}
	}
	return claims
}
