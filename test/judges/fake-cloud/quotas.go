package main

import (
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

const gigabyte = 1 << 30

// usage returns what counts against each quota. As in the cloud, a stopped machine counts, too.
func (w *world) usage() map[string]int64 {
	used := map[string]int64{}
	for _, instance := range w.all("Instance") {
		used["machines"]++
		used["cores"] += instance.child("resources").number("cores")
		used["memory"] += instance.child("resources").number("memory") / gigabyte
		if instance.text("status") == running {
			used["runningMachines"]++
		}
	}
	for _, disk := range w.all("Disk") {
		used["disks"]++
		if disk.text("typeId") == "network-ssd" {
			used["ssd"] += disk.number("size") / gigabyte
		}
	}
	return used
}

// validateQuotas rejects only growth, so a cloud whose quota was lowered can still be changed.
func (w *world) validateQuotas(before *world) error {
	usedBefore := before.usage()
	for name, used := range w.usage() {
		if limit, isLimited := w.Quotas[name]; isLimited && used > limit && used > usedBefore[name] {
			return status.Errorf(codes.ResourceExhausted, "Quota limit %s exceeded: %d required, %d allowed", name, used, limit)
		}
	}
	return nil
}
