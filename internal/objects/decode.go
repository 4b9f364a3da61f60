package objects

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"sync"

	openshift "github.com/openshift/api"
	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apiextensionsv1beta1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1beta1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer/cbor/direct"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	kubernetes "k8s.io/client-go/kubernetes/scheme"
)

var protobufMagic, cborMagic = []byte("k8s\x00"), []byte("\xd9\xd9\xf7")

var scheme = sync.OnceValue(func() *runtime.Scheme {
	s := runtime.NewScheme()
	builder := runtime.NewSchemeBuilder(kubernetes.AddToScheme, openshift.Install,
		apiextensions.AddToScheme, apiextensionsv1.AddToScheme, apiextensionsv1beta1.AddToScheme)
	utilruntime.Must(builder.AddToScheme(s))
	return s
})

// decode reads a value that is not encrypted.
func decode(value []byte) (o *object, err error) {
	// The generated code of some types trusts its input.
	defer func() {
		if cause := recover(); cause != nil {
			o, err = nil, fmt.Errorf("cannot be decoded: %v", cause)
		}
	}()
	o = &object{}
	switch {
	case bytes.HasPrefix(value, protobufMagic):
		err = o.fromProtobuf(value[len(protobufMagic):])
	case bytes.HasPrefix(value, cborMagic):
		err = direct.Unmarshal(value, &o.Object)
	default:
		err = o.fromJSON(value)
	}
	if err == nil && (o.GetAPIVersion() == "" || o.GetKind() == "" || o.GetName() == "") {
		err = errors.New("it has no apiVersion, kind or name")
	}
	if err == nil {
		err = o.toServedVersion()
	}
	if err != nil {
		return nil, fmt.Errorf("cannot be decoded: %w", err)
	}
	return o, nil
}

func (o *object) fromProtobuf(value []byte) error {
	var envelope runtime.Unknown
	if err := envelope.Unmarshal(value); err != nil {
		return err
	}
	kind := envelope.GroupVersionKind()
	typed, _ := scheme().New(kind)
	message, ok := typed.(interface {
		Unmarshal([]byte) error
		Marshal() ([]byte, error)
	})
	if !ok {
		return fmt.Errorf("this version of oc etcd does not know kind %s of %s", envelope.Kind, envelope.APIVersion)
	}
	if footprint(envelope.Raw, reflect.TypeOf(typed), 0) > maxFootprint {
		return errors.New("it has more parts than a valid object can have; an earlier version may be intact")
	}
	if err := message.Unmarshal(envelope.Raw); err != nil {
		return err
	}
	// Unmarshal drops unknown fields without a word.
	known, err := message.Marshal()
	if err != nil {
		return err
	}
	o.newer = lostFields(envelope.Raw, known, 0)
	typed.GetObjectKind().SetGroupVersionKind(kind)
	return o.fromTyped(typed)
}

// toServedVersion converts what API servers store in a version that they no longer serve.
func (o *object) toServedVersion() error {
	switch o.GetAPIVersion() {
	case "apiregistration.k8s.io/v1beta1":
		o.stored = maps.Clone(o.Object)
		o.SetAPIVersion("apiregistration.k8s.io/v1")
	case "apiextensions.k8s.io/v1beta1":
		o.stored = o.Object
		var stored apiextensionsv1beta1.CustomResourceDefinition
		var internal apiextensions.CustomResourceDefinition
		var served apiextensionsv1.CustomResourceDefinition
		if err := convert(o.Object, &stored); err != nil {
			return err
		}
		scheme().Default(&stored)
		if err := errors.Join(scheme().Convert(&stored, &internal, nil), scheme().Convert(&internal, &served, nil)); err != nil {
			return err
		}
		served.APIVersion, served.Kind, o.Object = apiextensionsv1.SchemeGroupVersion.String(), o.GetKind(), nil
		return o.fromTyped(&served)
	}
	return nil
}

func (o *object) fromTyped(typed any) error {
	text, err := json.Marshal(typed)
	if err != nil {
		return err
	}
	return o.fromJSON(text)
}

func convert(from, to any) error {
	text, err := json.Marshal(from)
	if err != nil {
		return err
	}
	return utiljson.Unmarshal(text, to)
}
