package main

import (
	"encoding"
	"encoding/json"
	"fmt"
	"reflect"
	"strings"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/kubernetes/pkg/apis/autoscaling"
)

// annotationTypes are stored as JSON in HorizontalPodAutoscaler annotations.
var annotationTypes = []reflect.Type{
	reflect.TypeFor[autoscalingv1.MetricSpec](),
	reflect.TypeFor[autoscalingv1.MetricStatus](),
	reflect.TypeFor[autoscalingv1.HorizontalPodAutoscalerCondition](),
	reflect.TypeFor[autoscaling.HorizontalPodAutoscalerBehavior](),
}

// typeCodes abbreviates the types that have custom decoders.
var typeCodes = map[reflect.Type]string{
	reflect.TypeFor[metav1.Time]():                                  "T",
	reflect.TypeFor[metav1.MicroTime]():                             "M",
	reflect.TypeFor[metav1.Duration]():                              "D",
	reflect.TypeFor[resource.Quantity]():                            "Q",
	reflect.TypeFor[corev1.ResourceList]():                          "L",
	reflect.TypeFor[intstr.IntOrString]():                           "I",
	reflect.TypeFor[runtime.RawExtension]():                         "R",
	reflect.TypeFor[metav1.FieldsV1]():                              "R",
	reflect.TypeFor[apiextensionsv1.JSON]():                         "R",
	reflect.TypeFor[apiextensionsv1.JSONSchemaPropsOrArray]():       "A",
	reflect.TypeFor[apiextensionsv1.JSONSchemaPropsOrBool]():        "B",
	reflect.TypeFor[apiextensionsv1.JSONSchemaPropsOrStringArray](): "C",
}

var (
	decodesJSON = reflect.TypeFor[json.Unmarshaler]()
	decodesText = reflect.TypeFor[encoding.TextUnmarshaler]()
)

// field describes a struct field as it appears in JSON.
type field struct {
	name string
	// prefix lists the embedded structs that contain the field, each followed by a dot.
	prefix string
	// omit is "?" for omitempty, "~" for omitzero and "=" otherwise.
	omit   string
	goType reflect.Type
	// index is the argument for reflect's FieldByIndex.
	index []int
}

// fieldsOf returns a struct's fields, including those of embedded structs.
func fieldsOf(goType reflect.Type) []field {
	var all []field
	for i := range goType.NumField() {
		f := goType.Field(i)
		name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		if name == "-" || !f.IsExported() {
			continue
		}
		if f.Anonymous && name == "" {
			for _, inner := range fieldsOf(f.Type) {
				inner.index = append([]int{i}, inner.index...)
				inner.prefix = f.Name + "." + inner.prefix
				all = append(all, inner)
			}
			continue
		}
		if name == "" {
			name = f.Name
		}
		omit := "="
		if strings.Contains(options, "omitzero") {
			omit = "~"
		} else if strings.Contains(options, "omitempty") {
			omit = "?"
		}
		all = append(all, field{name, "", omit, f.Type, []int{i}})
	}
	return all
}

// formatType encodes a type as a string. The name function supplies the names of structs.
func formatType(goType reflect.Type, name func(reflect.Type) string) string {
	if code, ok := typeCodes[goType]; ok {
		return code
	}
	switch goType.Kind() {
	case reflect.Pointer:
		return "*" + formatType(goType.Elem(), name)
	case reflect.Slice:
		if goType.Elem().Kind() == reflect.Uint8 {
			return "y"
		}
		return "[" + formatType(goType.Elem(), name)
	case reflect.Map:
		return "{" + formatType(goType.Elem(), name)
	}
	if reflect.PointerTo(goType).Implements(decodesJSON) || reflect.PointerTo(goType).Implements(decodesText) {
		panic(fmt.Sprintf("%s decodes itself and has no letter", goType))
	}
	switch goType.Kind() {
	case reflect.String:
		return "s" + stringTypeSuffix(goType)
	case reflect.Bool:
		return "b"
	case reflect.Int32:
		return "i"
	case reflect.Int64, reflect.Int:
		return "l"
	case reflect.Uint8:
		return "u"
	case reflect.Float64, reflect.Float32:
		return "f"
	case reflect.Struct:
		return "(" + name(goType) + ")"
	}
	panic(fmt.Sprintf("%s has no letter", goType))
}

// stringTypeSuffix returns the name of a named string type as messages show it. A package that
// is an API version is omitted.
func stringTypeSuffix(goType reflect.Type) string {
	if goType.Name() == "string" {
		return ""
	}
	if text := goType.String(); !strings.HasPrefix(text, "v") {
		return ":" + text
	}
	return ":" + goType.Name()
}

// elementStruct unwraps pointers, lists and maps until it finds a struct.
func elementStruct(goType reflect.Type) (reflect.Type, bool) {
	if embedded := wrappedSchema(goType); embedded != nil {
		return embedded, true
	}
	if _, ok := typeCodes[goType]; ok {
		return nil, false
	}
	switch goType.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map:
		return elementStruct(goType.Elem())
	case reflect.Struct:
		return goType, true
	}
	return nil, false
}

// wrappedSchema returns JSONSchemaProps for the JSONSchemaPropsOr* union types, and nil
// otherwise.
func wrappedSchema(goType reflect.Type) reflect.Type {
	if code := typeCodes[goType]; code == "A" || code == "B" || code == "C" {
		return reflect.TypeFor[apiextensionsv1.JSONSchemaProps]()
	}
	return nil
}

func reachableStructs(roots []reflect.Type) []reflect.Type {
	seen := map[reflect.Type]bool{}
	var all []reflect.Type
	var visit func(reflect.Type)
	visit = func(goType reflect.Type) {
		if seen[goType] {
			return
		}
		seen[goType] = true
		all = append(all, goType)
		for _, f := range fieldsOf(goType) {
			if inner, ok := elementStruct(f.goType); ok {
				visit(inner)
			}
		}
	}
	for _, root := range roots {
		visit(root)
	}
	return all
}
