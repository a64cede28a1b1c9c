// Command cel evaluates expressions in the API server's CEL environment, as the reference for
// differential tests. It reads one JSON request per line and writes one JSON response per
// line.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"os"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/types/ref"

	"k8s.io/apimachinery/pkg/util/version"
	plugincel "k8s.io/apiserver/pkg/admission/plugin/cel"
	"k8s.io/apiserver/pkg/authentication/user"
	"k8s.io/apiserver/pkg/cel/environment"
	"k8s.io/apiserver/pkg/cel/library"
)

// request holds a policy expression and the values of its variables. JSON integers become int,
// and other numbers become double.
type request struct {
	Expr string `json:"expr"`
	// Version is the server's compatibility version, e.g. "1.36".
	Version string `json:"version"`
	// New compiles the expression as a new one, without the libraries added after Version.
	New bool `json:"new"`
	// Patch declares the types of mutating policies.
	Patch           bool            `json:"patch"`
	Object          json.RawMessage `json:"object"`
	OldObject       json.RawMessage `json:"oldObject"`
	Params          json.RawMessage `json:"params"`
	Request         json.RawMessage `json:"request"`
	NamespaceObject json.RawMessage `json:"namespaceObject"`
	// Allow lists what the authorizer allows.
	Allow []rule `json:"allow"`
	// Variables are the policy's variables, in order.
	Variables []variable `json:"variables"`
	// Schema is a custom resource schema. If it is set, Object is self and OldObject is oldSelf.
	Schema json.RawMessage `json:"schema"`
	// Root is true if Schema describes a whole resource.
	Root bool `json:"root"`
}

type response struct {
	// Issues holds the compiler's errors, if any.
	Issues string `json:"issues,omitempty"`
	Type   string `json:"type,omitempty"`
	Value  any    `json:"value,omitempty"`
	Error  string `json:"error,omitempty"`
	Cost   uint64 `json:"cost"`
}

func main() {
	in := bufio.NewReaderSize(os.Stdin, 1<<20)
	out := bufio.NewWriter(os.Stdout)
	encoder := json.NewEncoder(out)
	decoder := json.NewDecoder(in)
	for decoder.More() {
		var req request
		if err := decoder.Decode(&req); err != nil {
			fmt.Fprintf(os.Stderr, "cel: %v\n", err)
			os.Exit(1)
		}
		if err := encoder.Encode(evaluate(req)); err != nil {
			fmt.Fprintf(os.Stderr, "cel: %v\n", err)
			os.Exit(1)
		}
		if in.Buffered() == 0 {
			out.Flush()
		}
	}
	out.Flush()
}

// anyType is the accessor for an expression that may return any type.
type anyType struct{ expression string }

func (a anyType) GetExpression() string    { return a.expression }
func (a anyType) ReturnTypes() []*cel.Type { return []*cel.Type{cel.AnyType} }

// evaluate recovers from compiler panics, which some expressions cause, and reports them as
// issues.
func evaluate(req request) (resp response) {
	defer func() {
		if fault := recover(); fault != nil {
			resp = response{Issues: fmt.Sprintf("panic: %v", fault)}
		}
	}()
	mode := environment.StoredExpressions
	if req.New {
		mode = environment.NewExpressions
	}
	serverVersion := req.Version
	if serverVersion == "" {
		serverVersion = "1.36"
	}
	base := environment.MustBaseEnvSet(version.MustParseGeneric(serverVersion))
	if len(req.Schema) > 0 {
		return evaluateWithSchema(req, base, mode)
	}
	compiler, bindVariables, err := newCompiler(req, base, mode)
	if err != nil {
		return response{Issues: err.Error()}
	}
	result := compiler.CompileCELExpression(anyType{req.Expr}, plugincel.OptionalVariableDeclarations{
		HasParams:     true,
		HasAuthorizer: true,
		HasPatchTypes: req.Patch,
	}, mode)
	if result.Error != nil {
		return response{Issues: result.Error.Detail}
	}
	compiled := response{Type: result.OutputType.String()}
	variables, err := activation(req)
	if err != nil {
		compiled.Error = err.Error()
		return compiled
	}
	variablesCost := bindVariables(variables)
	value, details, err := result.Program.ContextEval(context.Background(), variables)
	if details != nil && details.ActualCost() != nil {
		compiled.Cost = *details.ActualCost()
	}
	compiled.Cost += variablesCost()
	if err != nil {
		compiled.Error = err.Error()
		return compiled
	}
	compiled.Value = encodeValue(value)
	return compiled
}

func activation(req request) (map[string]any, error) {
	variables := map[string]any{}
	for name, raw := range map[string]json.RawMessage{
		plugincel.ObjectVarName:    req.Object,
		plugincel.OldObjectVarName: req.OldObject,
		plugincel.ParamsVarName:    req.Params,
		plugincel.RequestVarName:   req.Request,
		plugincel.NamespaceVarName: req.NamespaceObject,
	} {
		value, err := fromJSON(raw)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		variables[name] = value
	}
	testUser := &user.DefaultInfo{Name: "test"}
	authorizer := library.NewAuthorizerVal(testUser, rules(req.Allow))
	variables[plugincel.AuthorizerVarName] = authorizer
	return variables, nil
}

var _ ref.Val = library.NewAuthorizerVal(&user.DefaultInfo{}, rules(nil))
