package main

import (
	"encoding/json"
	"io"
	"reflect"
	"sort"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/component-base/version"
)

// document is the generated file that shared/apiserver/defaults reads.
type document struct {
	// Version is the Kubernetes version.
	Version string `json:"version"`
	// Kinds lists the kinds of each API version, with the struct name if it differs.
	Kinds map[string]string `json:"kinds"`
	// Types lists the fields of each struct: name, omit marker and type.
	Types map[string]string `json:"types"`
	// Defaults are the field defaults that do not depend on the struct's path.
	Defaults map[string]map[string]json.RawMessage `json:"defaults"`
	// Varied lists fields whose default depends on the struct's path.
	Varied map[string]string `json:"varied"`
	// Timestamps lists fields that default to the current time.
	Timestamps map[string]string `json:"clocked"`
	// Gated are fields whose default depends on a feature gate, with the gates.
	Gated map[string]map[string]string `json:"gated"`
}

func writeTypes(scheme *runtime.Scheme, out io.Writer) error {
	kinds := servedKinds(scheme)
	known := scheme.AllKnownTypes()
	var roots []reflect.Type
	seen := map[reflect.Type]bool{}
	for _, kind := range kinds {
		if goType := known[kind]; !seen[goType] {
			seen[goType] = true
			roots = append(roots, goType)
		}
	}
	all := reachableStructs(append(roots, annotationTypes...))
	probed := probe(scheme, roots)
	gates := gatedDefaults(scheme, roots, probed)
	names := assignNames(all, probed)
	name := func(goType reflect.Type) string { return names[goType] }

	doc := document{
		Version: version.Get().GitVersion, Kinds: map[string]string{}, Types: map[string]string{},
		Defaults: map[string]map[string]json.RawMessage{}, Varied: map[string]string{},
		Timestamps: map[string]string{}, Gated: map[string]map[string]string{},
	}
	for _, kind := range kinds {
		text := kind.Kind
		if structName := name(known[kind]); structName != text {
			text += "=" + structName
		}
		group := kind.GroupVersion().String()
		doc.Kinds[group] = strings.TrimSpace(doc.Kinds[group] + " " + text)
	}
	for _, goType := range all {
		doc.Types[name(goType)] = formatStruct(goType, name)
		doc.addDefaults(name(goType), probed[goType], gates[goType])
	}
	encoder := json.NewEncoder(out)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", " ")
	return encoder.Encode(doc)
}

func (doc *document) addDefaults(name string, probed structDefaults, gates map[string]string) {
	if len(probed.static) > 0 {
		doc.Defaults[name] = map[string]json.RawMessage{}
		for field, text := range probed.static {
			doc.Defaults[name][field] = json.RawMessage(text)
		}
	}
	if len(probed.varied) > 0 {
		doc.Varied[name] = strings.Join(sorted(probed.varied), " ")
	}
	if len(probed.timestamps) > 0 {
		doc.Timestamps[name] = strings.Join(sorted(probed.timestamps), " ")
	}
	if len(gates) > 0 {
		doc.Gated[name] = gates
	}
}

func sorted[V any](set map[string]V) []string {
	var all []string
	for item := range set {
		all = append(all, item)
	}
	sort.Strings(all)
	return all
}

func formatStruct(goType reflect.Type, name func(reflect.Type) string) string {
	var all []string
	for _, item := range fieldsOf(goType) {
		text := formatType(item.goType, name)
		// node.k8s.io is the only group whose resource lists are not defaulted.
		if text == "L" && strings.HasPrefix(goType.PkgPath(), "k8s.io/api/node/") {
			text = "{Q"
		}
		all = append(all, item.prefix+item.name+item.omit+text)
	}
	return strings.Join(all, " ")
}

// assignNames gives one name to structs that are identical across versions. It is the Go type
// name, plus the package if that is ambiguous.
func assignNames(all []reflect.Type, probed map[reflect.Type]structDefaults) map[reflect.Type]string {
	class := map[reflect.Type]string{}
	for _, goType := range all {
		class[goType] = goType.Name()
	}
	for before := 0; ; {
		signatures := map[string][]reflect.Type{}
		for _, goType := range all {
			defaults, _ := json.Marshal([]any{probed[goType].static, probed[goType].varied, probed[goType].timestamps})
			text := goType.Name() + "\n" + string(defaults) + "\n" +
				formatStruct(goType, func(inner reflect.Type) string { return class[inner] })
			signatures[text] = append(signatures[text], goType)
		}
		for _, group := range signatures {
			sort.Slice(group, func(i, j int) bool {
				return group[i].String()+group[i].PkgPath() < group[j].String()+group[j].PkgPath()
			})
			for _, goType := range group {
				class[goType] = group[0].PkgPath() + "." + group[0].Name()
			}
		}
		if len(signatures) == before {
			break
		}
		before = len(signatures)
	}
	return shortenNames(all, class)
}

func shortenNames(all []reflect.Type, class map[reflect.Type]string) map[reflect.Type]string {
	classes := map[string]map[string]bool{}
	for _, goType := range all {
		if classes[goType.Name()] == nil {
			classes[goType.Name()] = map[string]bool{}
		}
		classes[goType.Name()][class[goType]] = true
	}
	names := map[reflect.Type]string{}
	for _, goType := range all {
		names[goType] = goType.Name()
		if len(classes[goType.Name()]) > 1 {
			path := strings.Split(strings.TrimSuffix(class[goType], "."+goType.Name()), "/")
			names[goType] += "@" + strings.Join(path[max(0, len(path)-2):], "/")
		}
	}
	return names
}
