package main

import (
	"reflect"
	"sort"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/component-base/featuregate"
)

// invertedGate inverts one feature gate, ignoring dependencies between gates.
type invertedGate struct {
	featuregate.FeatureGate
	name featuregate.Feature
}

func (gates invertedGate) Enabled(name featuregate.Feature) bool {
	return gates.FeatureGate.Enabled(name) != (name == gates.name)
}

// gatedDefaults finds the defaults that change when a feature gate is inverted, and the names
// of those gates.
func gatedDefaults(scheme *runtime.Scheme, roots []reflect.Type, base map[reflect.Type]structDefaults) map[reflect.Type]map[string]string {
	gates := utilfeature.DefaultFeatureGate
	defer func() { utilfeature.DefaultFeatureGate = gates }()
	var names []string
	for name, spec := range utilfeature.DefaultMutableFeatureGate.GetAll() {
		if !spec.LockToDefault && !strings.HasPrefix(string(name), "All") {
			names = append(names, string(name))
		}
	}
	sort.Strings(names)
	all := map[reflect.Type]map[string]string{}
	for _, name := range names {
		utilfeature.DefaultFeatureGate = invertedGate{gates, featuregate.Feature(name)}
		inverted := probe(scheme, roots)
		for goType := range unionTypes(base, inverted) {
			for field := range changedFields(base[goType].static, inverted[goType].static) {
				if all[goType] == nil {
					all[goType] = map[string]string{}
				}
				all[goType][field] = strings.TrimSpace(all[goType][field] + " " + name)
			}
		}
	}
	return all
}

func unionTypes(a, b map[reflect.Type]structDefaults) map[reflect.Type]bool {
	all := map[reflect.Type]bool{}
	for goType := range a {
		all[goType] = true
	}
	for goType := range b {
		all[goType] = true
	}
	return all
}

func changedFields(a, b map[string]string) map[string]bool {
	fields := map[string]bool{}
	for field, text := range a {
		if b[field] != text {
			fields[field] = true
		}
	}
	for field, text := range b {
		if a[field] != text {
			fields[field] = true
		}
	}
	return fields
}
