package main

import (
	"encoding/json"
	"net/http"
)

// newConsole serves what a person does without Terraform. account.ts and yc.sh are its clients.
func (c *cloud) newConsole() http.Handler {
	console := http.NewServeMux()
	console.HandleFunc("POST /call/{kind}/{verb}", func(out http.ResponseWriter, in *http.Request) {
		call := call{Kind: in.PathValue("kind"), Verb: in.PathValue("verb")}
		if !readBody(out, in, &call.Request) {
			return
		}
		if started, err := c.change(call); err != nil {
			http.Error(out, err.Error(), http.StatusConflict)
		} else {
			_, _ = out.Write([]byte(started.Resource.text("id")))
		}
	})
	console.HandleFunc("POST /quotas", func(out http.ResponseWriter, in *http.Request) {
		var quotas map[string]int64
		if readBody(out, in, &quotas) {
			c.edit(func(w *world) { w.Quotas = quotas })
		}
	})
	console.HandleFunc("POST /images", func(http.ResponseWriter, *http.Request) {
		c.edit(func(w *world) { w.ImageVersion++ })
	})
	console.HandleFunc("POST /files", func(out http.ResponseWriter, in *http.Request) {
		var files map[string]string
		if readBody(out, in, &files) {
			c.edit(func(w *world) {
				for name, content := range files {
					w.Files[name] = []byte(content)
				}
			})
		}
	})
	console.HandleFunc("POST /unused-targets", func(http.ResponseWriter, *http.Request) {
		c.edit(func(w *world) { w.AllowsUnusedTargets = true })
	})
	console.HandleFunc("POST /hold", func(http.ResponseWriter, *http.Request) {
		c.edit(func(w *world) { w.Held = map[string]bool{} })
	})
	console.HandleFunc("POST /release", func(http.ResponseWriter, *http.Request) {
		c.edit(func(w *world) { w.Held = nil })
	})
	console.HandleFunc("POST /operations/{id}/time-out", func(_ http.ResponseWriter, in *http.Request) {
		c.edit(func(w *world) { w.Operations[in.PathValue("id")].IsLate = true })
	})
	console.HandleFunc("POST /operations/{id}/{end}", func(out http.ResponseWriter, in *http.Request) {
		if err := c.endOperation(in.PathValue("id"), in.PathValue("end") == "finish"); err != nil {
			http.Error(out, err.Error(), http.StatusConflict)
		}
	})
	return console
}

func readBody(out http.ResponseWriter, in *http.Request, value any) bool {
	err := json.NewDecoder(in.Body).Decode(value)
	if err != nil {
		http.Error(out, err.Error(), http.StatusBadRequest)
	}
	return err == nil
}
