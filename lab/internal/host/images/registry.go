package images

import (
	"fmt"
	"net/http"
	"strconv"
)

// Registry serves images by name, as library/NAME. Every tag of a name is the same image.
func Registry(images map[string]Image) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /v2/{$}", func(http.ResponseWriter, *http.Request) {})
	mux.HandleFunc("GET /v2/library/{name}/{kind}/{reference}", func(w http.ResponseWriter, r *http.Request) {
		image, found := images[r.PathValue("name")]
		if !found {
			http.Error(w, "the lab has no such image", http.StatusNotFound)
			return
		}
		if err := serve(w, image, r.PathValue("kind"), r.PathValue("reference")); err != nil {
			fmt.Println("registry:", r.URL.Path+":", err)
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	})
	return mux
}

func serve(w http.ResponseWriter, image Image, kind, reference string) error {
	manifest, document, err := image.encode()
	if err != nil {
		return err
	}
	if kind == "manifests" {
		w.Header().Set("Content-Type", manifestType)
		document, reference = manifest, digestOf(manifest)
	}
	w.Header().Set("Docker-Content-Digest", reference)
	if reference == digestOf(document) {
		w.Header().Set("Content-Length", strconv.Itoa(len(document)))
		_, err := w.Write(document)
		return err
	}
	for _, layer := range image.Layers {
		if described, _ := layer.describe(); described.Digest == reference {
			w.Header().Set("Content-Length", strconv.FormatInt(described.Size, 10))
			return layer.write(w)
		}
	}
	http.Error(w, "the image has no such blob", http.StatusNotFound)
	return nil
}
