module fakecloud

go 1.27

// The versions that the provider 0.130.0 is built with.
require (
	github.com/yandex-cloud/go-genproto v0.0.0-20240919115538-c1956ccf891c
	golang.org/x/net v0.28.0
	golang.org/x/sys v0.25.0
	golang.org/x/text v0.17.0
	google.golang.org/genproto/googleapis/api v0.0.0-20240903143218-8af14fe29dc1
	google.golang.org/genproto/googleapis/rpc v0.0.0-20240903143218-8af14fe29dc1
	google.golang.org/grpc v1.66.2
	google.golang.org/protobuf v1.34.2
)
