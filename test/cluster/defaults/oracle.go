package main

import (
	"bytes"
	"encoding/json"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
)

// request holds an object, and optionally the version and kind to convert it to.
type request struct {
	APIVersion string          `json:"apiVersion"`
	Kind       string          `json:"kind"`
	Object     json.RawMessage `json:"object"`
	To         *target         `json:"to"`
}

type target struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
}

// response holds the object that admission sees, or the decoding error.
type response struct {
	Object json.RawMessage `json:"object,omitempty"`
	Error  string          `json:"error,omitempty"`
}

type oracle struct {
	scheme *runtime.Scheme
	codecs serializer.CodecFactory
}

func newOracle(scheme *runtime.Scheme) oracle {
	return oracle{scheme, serializer.NewCodecFactory(scheme)}
}

func (o oracle) handle(req request) response {
	encoded, err := o.roundTrip(req)
	if err != nil {
		return response{Error: err.Error()}
	}
	return response{Object: bytes.TrimSpace(encoded)}
}

// roundTrip decodes and defaults an object into the internal version, as a request handler
// does, then converts it back, as admission does.
func (o oracle) roundTrip(req request) ([]byte, error) {
	version, err := schema.ParseGroupVersion(req.APIVersion)
	if err != nil {
		return nil, err
	}
	kind := version.WithKind(req.Kind)
	info, _ := runtime.SerializerInfoForMediaType(o.codecs.SupportedMediaTypes(), runtime.ContentTypeJSON)
	hub := schema.GroupVersion{Group: kind.Group, Version: runtime.APIVersionInternal}
	object, _, err := o.codecs.DecoderToVersion(info.Serializer, hub).Decode(req.Object, &kind, nil)
	if err != nil {
		return nil, err
	}
	if req.To != nil {
		if version, err = schema.ParseGroupVersion(req.To.APIVersion); err != nil {
			return nil, err
		}
	}
	return runtime.Encode(o.codecs.EncoderForVersion(info.Serializer, version), object)
}
