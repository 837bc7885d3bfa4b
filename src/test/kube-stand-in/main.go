// A stand-in for the Kubernetes API server, with as much as kubectl needs to list and to forward.
//
// Usage: kube-stand-in PORT FOLDER. It reads FOLDER/state.json for each request, writes its certificate
// to FOLDER/api.pem once it listens, and ends with its standard input. It only dials loopback.
package main

import (
	"context"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"time"

	"k8s.io/cri-streaming/pkg/streaming/portforward"
)

type object = map[string]any

type pod struct {
	Namespace, Name, UID string
	Port, Target         int32 // the port inside the pod, and the loopback port that stands for it
	Manifest             object
	KubeletDown          bool
}

type state struct {
	Token      string
	Namespaces []string
	Denied     []string // such as "list pods"
	Pods       []pod
}

type server struct{ folder string }

func (s server) state() (now state) {
	text, err := os.ReadFile(filepath.Join(s.folder, "state.json"))
	if err == nil {
		err = json.Unmarshal(text, &now)
	}
	if err != nil {
		log.Fatal(err)
	}
	return now
}

func send(w http.ResponseWriter, code int, body object) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(code)
	json.NewEncoder(w).Encode(body)
}

func refuse(w http.ResponseWriter, code int, reason, message string) {
	send(w, code, object{"kind": "Status", "apiVersion": "v1", "status": "Failure",
		"code": code, "reason": reason, "message": message})
}

func notFound(w http.ResponseWriter, resource, name string) {
	send(w, 404, object{"kind": "Status", "apiVersion": "v1", "status": "Failure", "code": 404,
		"reason": "NotFound", "message": fmt.Sprintf("%s %q not found", resource, name),
		"details": object{"name": name, "kind": resource}})
}

func list(w http.ResponseWriter, kind string, items []object) {
	send(w, 200, object{"kind": kind, "apiVersion": "v1", "metadata": object{}, "items": items})
}

func namespace(name string) object {
	return object{"kind": "Namespace", "apiVersion": "v1", "metadata": object{"name": name}}
}

type handler func(http.ResponseWriter, *http.Request, state)

// guarded checks the token and the right.
func (s server) guarded(verb, resource string, handle handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		now := s.state()
		switch {
		case r.Header.Get("Authorization") != "Bearer "+now.Token:
			refuse(w, 401, "Unauthorized", "Unauthorized")
		case slices.Contains(now.Denied, verb+" "+resource):
			refuse(w, 403, "Forbidden", fmt.Sprintf(
				`%s is forbidden: User "tester" cannot %s resource %q in API group ""`, resource, verb, resource))
		default:
			handle(w, r, now)
		}
	}
}

func fixed(body object) handler {
	return func(w http.ResponseWriter, _ *http.Request, _ state) { send(w, 200, body) }
}

func withPod(handle func(http.ResponseWriter, *http.Request, pod)) handler {
	return func(w http.ResponseWriter, r *http.Request, now state) {
		for _, p := range now.Pods {
			if p.Namespace == r.PathValue("namespace") && p.Name == r.PathValue("pod") {
				handle(w, r, p)
				return
			}
		}
		notFound(w, "pods", r.PathValue("pod"))
	}
}

// PortForward carries one connection. Like containerd it returns errors, which end kubectl.
func (s server) PortForward(_ context.Context, name, uid string, port int32, stream io.ReadWriteCloser) error {
	pods := s.state().Pods
	at := slices.IndexFunc(pods, func(p pod) bool { return p.UID == uid && p.Port == port })
	if at < 0 {
		return fmt.Errorf("no sandbox of %s listens on port %d", name, port)
	}
	node, err := net.Dial("tcp", fmt.Sprintf("127.0.0.1:%d", pods[at].Target))
	if err != nil {
		return err
	}
	defer node.Close()
	ended := make(chan error, 2)
	go func() { _, err := io.Copy(stream, node); ended <- err }()
	go func() { _, err := io.Copy(node, stream); ended <- err }()
	if err = <-ended; err == nil {
		select {
		case err = <-ended:
		case <-time.After(time.Second):
		}
	}
	return err
}

func (s server) routes() http.Handler {
	mux := http.NewServeMux()
	route := func(pattern, verb, resource string, handle handler) {
		mux.Handle(pattern, s.guarded(verb, resource, handle))
	}
	verbs := []string{"get", "list"}
	route("GET /api", "", "", fixed(object{"kind": "APIVersions", "versions": []string{"v1"}}))
	route("GET /apis", "", "", fixed(object{"kind": "APIGroupList", "apiVersion": "v1", "groups": []object{}}))
	route("GET /api/v1", "", "", fixed(object{"kind": "APIResourceList", "groupVersion": "v1", "resources": []object{
		{"name": "pods", "singularName": "pod", "namespaced": true, "kind": "Pod", "verbs": verbs},
		{"name": "namespaces", "singularName": "namespace", "kind": "Namespace", "verbs": verbs}}}))
	route("GET /api/v1/namespaces", "list", "namespaces", func(w http.ResponseWriter, _ *http.Request, now state) {
		items := []object{}
		for _, name := range now.Namespaces {
			items = append(items, namespace(name))
		}
		list(w, "NamespaceList", items)
	})
	const inside = "/api/v1/namespaces/{namespace}"
	route("GET "+inside, "get", "namespaces", func(w http.ResponseWriter, r *http.Request, now state) {
		if name := r.PathValue("namespace"); slices.Contains(now.Namespaces, name) {
			send(w, 200, namespace(name))
		} else {
			notFound(w, "namespaces", name)
		}
	})
	route("GET "+inside+"/pods", "list", "pods", func(w http.ResponseWriter, r *http.Request, now state) {
		items := []object{}
		for _, p := range now.Pods {
			if p.Namespace == r.PathValue("namespace") {
				items = append(items, p.Manifest)
			}
		}
		list(w, "PodList", items)
	})
	route("GET "+inside+"/pods/{pod}", "get", "pods", withPod(func(w http.ResponseWriter, _ *http.Request, p pod) {
		send(w, 200, p.Manifest)
	}))
	// The WebSocket's GET has no route, so kubectl falls back to SPDY.
	route("POST "+inside+"/pods/{pod}/portforward", "create", "pods/portforward",
		withPod(func(w http.ResponseWriter, r *http.Request, p pod) {
			if p.KubeletDown {
				refuse(w, 500, "", "error dialing backend: dial tcp 127.0.0.1:10250: connect: connection refused")
				return
			}
			portforward.ServePortForward(w, r, s, p.Name, p.UID, &portforward.V4Options{},
				time.Hour, 30*time.Second, portforward.SupportedProtocols)
		}))
	return mux
}

func main() {
	s := server{folder: os.Args[2]}
	listener, err := net.Listen("tcp", "127.0.0.1:"+os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	// With TLS, because kubectl sends no token and runs no credential helper without it.
	api := &httptest.Server{Listener: listener, Config: &http.Server{Handler: s.routes()}}
	api.StartTLS()
	file := filepath.Join(s.folder, "api.pem")
	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: api.Certificate().Raw})
	if err = os.WriteFile(file+".new", certificate, 0o644); err == nil {
		err = os.Rename(file+".new", file)
	}
	if err != nil {
		log.Fatal(err)
	}
	io.Copy(io.Discard, os.Stdin)
}
