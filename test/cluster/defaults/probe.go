package main

import (
	"encoding/json"
	"reflect"
	"strconv"

	"k8s.io/apimachinery/pkg/runtime"
)

// fieldPath locates a struct within a kind.
type fieldPath struct {
	root  reflect.Type
	steps []field
}

// findStructPaths returns the paths of all structs in a kind. A recursive struct is visited
// once.
func findStructPaths(root reflect.Type) map[reflect.Type][]fieldPath {
	all := map[reflect.Type][]fieldPath{}
	var visit func(goType reflect.Type, steps []field, ancestors map[reflect.Type]bool)
	visit = func(goType reflect.Type, steps []field, ancestors map[reflect.Type]bool) {
		if ancestors[goType] {
			return
		}
		ancestors[goType] = true
		defer delete(ancestors, goType)
		all[goType] = append(all[goType], fieldPath{root, append([]field(nil), steps...)})
		for _, f := range fieldsOf(goType) {
			if wrappedSchema(f.goType) != nil {
				continue
			}
			if inner, ok := elementStruct(f.goType); ok {
				visit(inner, append(steps, f), ancestors)
			}
		}
	}
	visit(root, nil, map[reflect.Type]bool{})
	return all
}

// defaultsAt returns, as JSON, the fields that the scheme defaults at a path of an otherwise
// empty object.
func defaultsAt(scheme *runtime.Scheme, path fieldPath) map[string]string {
	object := reflect.New(path.root)
	populate(object.Elem(), path.steps)
	scheme.Default(object.Interface().(runtime.Object))
	found, ok := resolve(object.Elem(), path.steps)
	filled := map[string]string{}
	if !ok {
		return filled
	}
	for _, f := range fieldsOf(found.Type()) {
		value := found.FieldByIndex(f.index)
		// Non-pointer structs are probed at their own paths.
		if value.IsZero() || (value.Kind() == reflect.Struct && typeCodes[value.Type()] == "") {
			continue
		}
		text, err := json.Marshal(value.Interface())
		if err != nil {
			panic(err)
		}
		filled[f.name] = string(text)
	}
	return filled
}

// populate creates the path, using non-nil pointers and single-element lists and maps.
func populate(value reflect.Value, steps []field) {
	switch value.Kind() {
	case reflect.Pointer:
		value.Set(reflect.New(value.Type().Elem()))
		populate(value.Elem(), steps)
	case reflect.Slice:
		value.Set(reflect.MakeSlice(value.Type(), 1, 1))
		populate(value.Index(0), steps)
	case reflect.Map:
		element := reflect.New(value.Type().Elem()).Elem()
		populate(element, steps)
		value.Set(reflect.MakeMap(value.Type()))
		value.SetMapIndex(reflect.ValueOf("key").Convert(value.Type().Key()), element)
	case reflect.Struct:
		if len(steps) > 0 {
			populate(value.FieldByIndex(steps[0].index), steps[1:])
		}
	}
}

// resolve returns the value at a path, or false if defaulting removed it.
func resolve(value reflect.Value, steps []field) (reflect.Value, bool) {
	switch value.Kind() {
	case reflect.Pointer:
		if value.IsNil() {
			return value, false
		}
		return resolve(value.Elem(), steps)
	case reflect.Slice:
		if value.Len() == 0 {
			return value, false
		}
		return resolve(value.Index(0), steps)
	case reflect.Map:
		if value.Len() == 0 {
			return value, false
		}
		return resolve(value.MapIndex(value.MapKeys()[0]), steps)
	case reflect.Struct:
		if len(steps) > 0 {
			return resolve(value.FieldByIndex(steps[0].index), steps[1:])
		}
		return value, true
	}
	return value, false
}

// structDefaults classifies the defaults of a struct's fields.
type structDefaults struct {
	// static defaults are the same at every path.
	static map[string]string
	// varied defaults depend on the struct's path.
	varied map[string]bool
	// timestamps default to the current time.
	timestamps map[string]bool
}

// probe finds the defaults of all structs in the given kinds.
func probe(scheme *runtime.Scheme, roots []reflect.Type) map[reflect.Type]structDefaults {
	counts := map[reflect.Type]int{}
	values := map[reflect.Type]map[string]map[string]int{}
	for _, root := range roots {
		for goType, paths := range findStructPaths(root) {
			for _, path := range paths {
				counts[goType]++
				for name, text := range defaultsAt(scheme, path) {
					if values[goType] == nil {
						values[goType] = map[string]map[string]int{}
					}
					if values[goType][name] == nil {
						values[goType][name] = map[string]int{}
					}
					values[goType][name][text]++
				}
			}
		}
	}
	all := map[reflect.Type]structDefaults{}
	for goType, fields := range values {
		found := structDefaults{map[string]string{}, map[string]bool{}, map[string]bool{}}
		for name, texts := range fields {
			for text, count := range texts {
				switch {
				case isTime(goType, name):
					found.timestamps[name] = true
				case count == counts[goType]:
					found.static[name] = text
				default:
					found.varied[name] = true
				}
			}
		}
		all[goType] = found
	}
	return all
}

func isTime(goType reflect.Type, name string) bool {
	for _, f := range fieldsOf(goType) {
		if f.name == name {
			letter := formatType(f.goType, func(reflect.Type) string { return strconv.Itoa(0) })
			return letter == "T" || letter == "*T" || letter == "M" || letter == "*M"
		}
	}
	return false
}
