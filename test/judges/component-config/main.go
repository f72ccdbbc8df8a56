// Judges configuration files of Kubernetes' components by the validation of the components themselves: `kubeadm config
// validate` sees their fields, not their values.
//
// Standard input holds one JSON object a line: {"id", "document"}, a document of YAML in base64. Standard output answers each with
// {"id", "error"}; an empty error is a file that the component takes.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apiserver/pkg/apis/apiserver"
	"k8s.io/apiserver/pkg/apis/apiserver/install"
	"k8s.io/apiserver/pkg/apis/apiserver/validation"
	authenticationcel "k8s.io/apiserver/pkg/authentication/cel"
	"k8s.io/apiserver/pkg/server/options/encryptionconfig"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	kubeletconfig "k8s.io/kubernetes/pkg/kubelet/apis/config"
	kubeletscheme "k8s.io/kubernetes/pkg/kubelet/apis/config/scheme"
	kubeletvalidation "k8s.io/kubernetes/pkg/kubelet/apis/config/validation"
	proxyconfig "k8s.io/kubernetes/pkg/proxy/apis/config"
	proxyscheme "k8s.io/kubernetes/pkg/proxy/apis/config/scheme"
	proxyvalidation "k8s.io/kubernetes/pkg/proxy/apis/config/validation"
	"sigs.k8s.io/yaml"
)

type question struct {
	ID       string `json:"id"`
	Document []byte `json:"document"`
}

type answer struct {
	ID    string `json:"id"`
	Error string `json:"error"`
}

func main() {
	in := bufio.NewReaderSize(os.Stdin, 1<<20)
	out := json.NewEncoder(os.Stdout)
	for {
		line, err := in.ReadBytes('\n')
		if err != nil {
			return
		}
		var asked question
		if err := json.Unmarshal(line, &asked); err != nil {
			panic(err)
		}
		said := answer{ID: asked.ID}
		if err := judge(asked.Document); err != nil {
			said.Error = err.Error()
		}
		if err := out.Encode(said); err != nil {
			panic(err)
		}
	}
}

func judge(document []byte) error {
	var head struct {
		Kind string `json:"kind"`
	}
	if err := yaml.Unmarshal(document, &head); err != nil {
		return err
	}
	switch head.Kind {
	case "KubeletConfiguration":
		_, codecs, err := kubeletscheme.NewSchemeAndCodecs(serializer.EnableStrict)
		if err != nil {
			return err
		}
		config, err := runtime.Decode(codecs.UniversalDecoder(), document)
		if err != nil {
			return err
		}
		kubelet := config.(*kubeletconfig.KubeletConfiguration)
		// Otherwise the result would depend on the cgroup version of the machine that runs the test.
		kubelet.FailCgroupV1 = false
		return kubeletvalidation.ValidateKubeletConfiguration(kubelet, utilfeature.DefaultFeatureGate)
	case "KubeProxyConfiguration":
		config, err := runtime.Decode(proxyscheme.Codecs.UniversalDecoder(), document)
		if err != nil {
			return err
		}
		return proxyvalidation.Validate(config.(*proxyconfig.KubeProxyConfiguration)).ToAggregate()
	case "EncryptionConfiguration":
		folder, err := os.MkdirTemp("", "judge")
		if err != nil {
			return err
		}
		defer os.RemoveAll(folder)
		file := filepath.Join(folder, "config.yaml")
		if err := os.WriteFile(file, document, 0o600); err != nil {
			return err
		}
		_, err = encryptionconfig.LoadEncryptionConfig(context.Background(), file, false, "judge")
		return err
	case "AuthenticationConfiguration":
		scheme := runtime.NewScheme()
		install.Install(scheme)
		codecs := serializer.NewCodecFactory(scheme, serializer.EnableStrict)
		config, err := runtime.Decode(codecs.UniversalDecoder(apiserver.SchemeGroupVersion), document)
		if err != nil {
			return err
		}
		compiler := authenticationcel.NewDefaultCompiler()
		return validation.ValidateAuthenticationConfiguration(compiler, config.(*apiserver.AuthenticationConfiguration), nil).ToAggregate()
	}
	return fmt.Errorf("no component reads a %q", head.Kind)
}
