package observer

import (
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
)

// source is a client for one kind of object, whose lists have type L.
type source[L runtime.Object] interface {
	List(context.Context, metav1.ListOptions) (L, error)
	Watch(context.Context, metav1.ListOptions) (watch.Interface, error)
}

// followed keeps the objects of one kind up to date with a watch. An informer would hide that its watch has ended, and
// go on showing old objects while it backs off.
type followed[T any] struct {
	mu sync.Mutex
	// byName is nil while no watch runs.
	byName map[string]T
	// started counts the watches.
	started atomic.Int32
}

// read returns the objects, sorted by name. If no watch runs, it lists them and starts one that lasts as long as life.
func read[T any, L runtime.Object](ctx, life context.Context, f *followed[T], from source[L], options metav1.ListOptions) ([]T, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.byName == nil {
		options.ResourceVersion = fromCache.ResourceVersion
		list, err := from.List(ctx, options)
		if err != nil {
			return nil, err
		}
		listed, err := meta.ListAccessor(list)
		if err != nil {
			return nil, err
		}
		f.byName = map[string]T{}
		// The function returns no error.
		_ = meta.EachListItem(list, func(item runtime.Object) error { f.apply(watch.Added, item); return nil })
		options.ResourceVersion = listed.GetResourceVersion()
		f.started.Add(1)
		go f.watch(func() (watch.Interface, error) { return from.Watch(life, options) })
	}
	var items []T
	for _, name := range slices.Sorted(maps.Keys(f.byName)) {
		items = append(items, f.byName[name])
	}
	return items, nil
}

// watch applies changes until the watch ends, and then forgets the objects.
func (f *followed[T]) watch(start func() (watch.Interface, error)) {
	defer func() {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.byName = nil
	}()
	stream, err := start()
	if err != nil {
		return
	}
	defer stream.Stop()
	for change := range stream.ResultChan() {
		if change.Type == watch.Error {
			return
		}
		f.mu.Lock()
		f.apply(change.Type, change.Object)
		f.mu.Unlock()
	}
}

func (f *followed[T]) apply(kind watch.EventType, object runtime.Object) {
	name := object.(metav1.Object).GetName()
	if kind == watch.Deleted {
		delete(f.byName, name)
		return
	}
	f.byName[name] = *any(object).(*T)
}
