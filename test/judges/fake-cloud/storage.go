package main

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httputil"
	"strings"
)

const storageSuffix = ".storage.yandexcloud.net"

// serveStorage is as much of S3 as Terraform's backend needs. The bucket is in the host name or in the path.
func (c *cloud) serveStorage(out http.ResponseWriter, in *http.Request) {
	name := strings.TrimPrefix(in.URL.Path, "/")
	if bucket, isInHost := strings.CutSuffix(in.Host, storageSuffix); isInHost {
		name = bucket + "/" + name
	}
	switch {
	case in.URL.Query().Has("list-type"):
		// The backend lists only its workspaces, and the stacks use none.
		fmt.Fprint(out, "<ListBucketResult></ListBucketResult>")
	case in.Method == http.MethodPut:
		c.putFile(out, in, name)
	case in.Method == http.MethodDelete:
		c.edit(func(w *world) { delete(w.Files, name) })
	default:
		content, exists := c.read().Files[name]
		if !exists {
			rejectRequest(out, http.StatusNotFound, "NoSuchKey")
			return
		}
		out.Header().Set("Content-Length", fmt.Sprint(len(content)))
		_, _ = out.Write(content)
	}
}

func (c *cloud) putFile(out http.ResponseWriter, in *http.Request, name string) {
	var body io.Reader = in.Body
	// Over TLS, the AWS SDK sends chunks, and a checksum after them.
	if in.Header.Get("Content-Encoding") == "aws-chunked" {
		body = httputil.NewChunkedReader(body)
	}
	content, err := io.ReadAll(body)
	if err != nil {
		rejectRequest(out, http.StatusBadRequest, "IncompleteBody")
		return
	}
	c.edit(func(w *world) {
		if _, exists := w.Files[name]; exists && in.Header.Get("If-None-Match") == "*" {
			rejectRequest(out, http.StatusPreconditionFailed, "PreconditionFailed")
		} else {
			w.Files[name] = content
		}
	})
}

func rejectRequest(out http.ResponseWriter, status int, code string) {
	http.Error(out, "<Error><Code>"+code+"</Code></Error>", status)
}
