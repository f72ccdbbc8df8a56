// A fake of the part of Yandex Cloud that the stacks use: its API, its console, and Object Storage for the Terraform state.
// It listens on loopback only. See README.md.
//
//	fake-cloud FOLDER [HOOK...]
//
// FOLDER has certificate.pem and key.pem, and keeps the state in world.json. HOOK is a command that runs after each change,
// before the client gets its answer, with three more arguments such as "Stop Instance ID".
package main

import (
	"crypto/tls"
	"log"
	"net"
	"net/http"
	"os"
	"path/filepath"
)

const (
	apiAddress     = "127.0.0.1:19000"
	consoleAddress = "127.0.0.1:19001"
	storageAddress = "127.0.0.1:443"
)

func main() {
	if len(os.Args) < 2 {
		log.Fatal("usage: fake-cloud FOLDER [HOOK...]")
	}
	folder := os.Args[1]
	certificate := must(tls.LoadX509KeyPair(filepath.Join(folder, "certificate.pem"), filepath.Join(folder, "key.pem")))
	secure := &tls.Config{Certificates: []tls.Certificate{certificate}}
	c := &cloud{file: filepath.Join(folder, "world.json"), hook: os.Args[2:]}

	api := must(net.Listen("tcp", apiAddress))
	storage := must(tls.Listen("tcp", storageAddress, secure))
	// The console listens last, so a client that reaches it knows that everything is ready.
	console := must(net.Listen("tcp", consoleAddress))
	go func() { log.Fatal(http.Serve(storage, http.HandlerFunc(c.serveStorage))) }()
	go func() { log.Fatal(http.Serve(console, c.newConsole())) }()
	log.Fatal(c.newAPI(secure).Serve(api))
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
