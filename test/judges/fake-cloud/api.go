package main

import (
	"crypto/tls"
	"encoding/json"
	"strings"

	_ "github.com/yandex-cloud/go-genproto/yandex/cloud/compute/v1"
	_ "github.com/yandex-cloud/go-genproto/yandex/cloud/endpoint"
	_ "github.com/yandex-cloud/go-genproto/yandex/cloud/loadbalancer/v1"
	_ "github.com/yandex-cloud/go-genproto/yandex/cloud/vpc/v1"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"
)

// newAPI returns the gRPC server. It uses TLS, because provider 0.130.0 ignores YC_PLAINTEXT.
func (c *cloud) newAPI(secure *tls.Config) *grpc.Server {
	return grpc.NewServer(grpc.Creds(credentials.NewTLS(secure)), grpc.UnknownServiceHandler(c.serveAPI))
}

// serveAPI converts any request to JSON, and the answer back.
func (c *cloud) serveAPI(_ any, stream grpc.ServerStream) error {
	path, _ := grpc.MethodFromServerStream(stream)
	found, err := protoregistry.GlobalFiles.FindDescriptorByName(protoreflect.FullName(strings.ReplaceAll(path[1:], "/", ".")))
	if err != nil {
		return status.Errorf(codes.Unimplemented, "the fake cloud has no method %s", path)
	}
	method := found.(protoreflect.MethodDescriptor)
	input, output := dynamicpb.NewMessage(method.Input()), dynamicpb.NewMessage(method.Output())
	if err := stream.RecvMsg(input); err != nil {
		return err
	}
	call := call{
		Package: string(method.ParentFile().Package()),
		Kind:    strings.TrimSuffix(string(method.Parent().Name()), "Service"),
		Verb:    string(method.Name()),
	}
	check(json.Unmarshal(must(protojson.Marshal(input)), &call.Request))

	answer, err := c.answer(call)
	if err != nil {
		return err
	}
	if err := (protojson.UnmarshalOptions{DiscardUnknown: true}).Unmarshal(must(json.Marshal(answer)), output); err != nil {
		return status.Error(codes.Internal, err.Error())
	}
	return stream.SendMsg(output)
}

// answer returns the result of a query, or an operation.
func (c *cloud) answer(call call) (object, error) {
	if call.isQuery() {
		return c.read().query(call)
	}
	started, err := c.change(call)
	if err != nil {
		return nil, err
	}
	return started.message(), nil
}
