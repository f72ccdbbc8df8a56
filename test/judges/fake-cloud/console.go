package main

import (
	"encoding/json"
	"net/http"
)

// newConsole serves what a person does without Terraform. account.ts and yc.sh are its clients.
func (c *cloud) newConsole() http.Handler {
	console := http.NewServeMux()
	console.HandleFunc("POST /call/{kind}/{verb}", func(out http.ResponseWriter, in *http.Request) {
		call := call{kind: in.PathValue("kind"), verb: in.PathValue("verb")}
		if !readBody(out, in, &call.request) {
			return
		}
		if resource, _, err := c.change(call); err != nil {
			http.Error(out, err.Error(), http.StatusConflict)
		} else {
			_, _ = out.Write([]byte(resource.text("id")))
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
	return console
}

func readBody(out http.ResponseWriter, in *http.Request, value any) bool {
	err := json.NewDecoder(in.Body).Decode(value)
	if err != nil {
		http.Error(out, err.Error(), http.StatusBadRequest)
	}
	return err == nil
}
