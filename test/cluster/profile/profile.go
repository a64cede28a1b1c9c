// Package profile defines which APIs a test cluster serves.
package profile

import (
	"fmt"
	"strings"
)

// Profile is a named choice of APIs.
type Profile string

const (
	// Default serves what a stock server of this version serves.
	Default Profile = "default"
	// All serves every API of the reference, alpha and beta included.
	All Profile = "all"
)

// Alpha APIs need a feature gate as well as --runtime-config. They are listed individually
// because AllAlpha enables CBOR in client-go, which breaks informers.
const allFeatureGates = "AllBeta=true,ShardedListAndWatch=true,GenericWorkload=true"

// Parse accepts the names of the profiles.
func Parse(name string) (Profile, error) {
	switch p := Profile(name); p {
	case Default, All:
		return p, nil
	}
	return "", fmt.Errorf("unknown profile %q: use %s or %s", name, Default, All)
}

// Flags are the kube-apiserver flags that the profile adds.
func (p Profile) Flags() []string {
	if p == All {
		return []string{"--runtime-config=api/all=true", "--feature-gates=" + allFeatureGates}
	}
	return nil
}

// MergeFlags appends extra flags, which override single-valued ones. Feature gates and the
// runtime configuration are joined, so that changing one gate keeps the profile's others.
func MergeFlags(base, extra []string) []string {
	merged := append([]string{}, base...)
	for _, flag := range extra {
		name, value, _ := strings.Cut(flag, "=")
		index := -1
		if name == "--feature-gates" || name == "--runtime-config" {
			for i, existing := range merged {
				if strings.HasPrefix(existing, name+"=") {
					index = i
				}
			}
		}
		if index >= 0 {
			merged[index] += "," + value
		} else {
			merged = append(merged, flag)
		}
	}
	return merged
}
