package main

import (
	"context"

	"github.com/google/cel-go/cel"

	plugincel "k8s.io/apiserver/pkg/admission/plugin/cel"
	"k8s.io/apiserver/pkg/cel/environment"
)

type variable struct {
	Name       string `json:"name"`
	Expression string `json:"expression"`
}

// namedType is the expression accessor for a policy variable.
type namedType struct {
	anyType
	name string
}

func (n namedType) GetName() string { return n.name }

// newCompiler returns a compiler that knows the policy's variables. The second result binds
// the variables in an activation and returns a function that reports their cost.
func newCompiler(req request, base *environment.EnvSet, mode environment.Type) (plugincel.Compiler, func(map[string]any) func() uint64, error) {
	if req.Variables == nil {
		return plugincel.NewCompiler(base), func(map[string]any) func() uint64 {
			return func() uint64 { return 0 }
		}, nil
	}
	composed, err := plugincel.NewCompositedCompiler(base)
	if err != nil {
		return nil, nil, err
	}
	options := plugincel.OptionalVariableDeclarations{HasParams: true, HasAuthorizer: true}
	for _, v := range req.Variables {
		composed.CompileAndStoreVariable(namedType{anyType{v.Expression}, v.Name}, options, mode)
	}
	return composed.Compiler, func(activation map[string]any) func() uint64 {
		composition := composed.CreateContext(context.Background())
		vars, err := cel.NewActivation(activation)
		if err != nil {
			panic(err)
		}
		activation[plugincel.VariableVarName] = composition.Variables(vars)
		return func() uint64 { return uint64(composition.GetAndResetCost()) }
	}, nil
}
