package backup

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/fnv"
	"io"
)

// etcd's database is a bbolt file: pages of equal size, the first two of which name the root of a tree. Here it is read page by
// page, never written and never mapped, so that a damaged file is an error and not a crash. All numbers are little endian.
const (
	pageHead, elementHead = 16, 16

	branchPage, leafPage = 1, 2

	// subtree marks an element whose value is a bucket.
	subtree = 1

	magic, format = 0xED0CDAED, 2
	minPage       = 512
	maxPage       = 64 << 10
	metaLength    = 64
	// maxNode bounds the bytes of a node. It is well above etcd's limit of 1.5 MiB for a value, since people raise that.
	maxNode = 256 << 20
)

type database struct {
	file           io.ReaderAt
	size, pageSize int64
	// visited counts pages, since a damaged tree may lead back to itself.
	visited int64
}

// element is one key. It is valid until the next is read.
type element struct {
	key, value []byte
	bucket     bool
}

// readDatabase calls do for each key in each bucket, in order.
func readDatabase(file io.ReaderAt, size int64, do func(bucket string, key, value []byte) error) error {
	d := &database{file: file, size: size}
	root, err := d.findRoot()
	if err != nil {
		return err
	}
	return d.walk(root, func(e element) error {
		if !e.bucket || len(e.value) < pageHead {
			return fmt.Errorf("%q is no bucket", e.key)
		}
		name := string(e.key)
		each := func(e element) error {
			if e.bucket {
				return fmt.Errorf("bucket %s has another one inside", name)
			}
			return do(name, e.key, e.value)
		}
		page := binary.LittleEndian.Uint64(e.value)
		if page == 0 {
			// A small bucket is in its value.
			return d.read(bytes.Clone(e.value[pageHead:]), each)
		}
		return d.walk(page, each)
	})
}

// findRoot returns the root of the newest state that was written completely.
func (d *database) findRoot() (uint64, error) {
	// There are two meta pages. The second begins where the first page ends, but only they record the page size. So try each size.
	head := make([]byte, pageHead+metaLength)
	var root, newest uint64
	for offset := int64(0); offset <= maxPage; offset = max(2*offset, minPage) {
		if _, err := d.file.ReadAt(head, offset); err != nil {
			break
		}
		meta := head[pageHead:]
		sum := fnv.New64a()
		_, _ = sum.Write(meta[:metaLength-8])
		if binary.LittleEndian.Uint32(meta) != magic || binary.LittleEndian.Uint32(meta[4:]) != format || binary.LittleEndian.Uint64(meta[56:]) != sum.Sum64() {
			continue
		}
		size, change := int64(binary.LittleEndian.Uint32(meta[8:])), binary.LittleEndian.Uint64(meta[48:])
		if (offset == 0 || offset == size) && size >= minPage && size <= maxPage && change >= newest {
			root, newest, d.pageSize = binary.LittleEndian.Uint64(meta[16:]), change, size
		}
	}
	if d.pageSize == 0 {
		return 0, fmt.Errorf("it is no database of etcd")
	}
	return root, nil
}

// walk reads the tree below a page.
func (d *database) walk(id uint64, do func(element) error) error {
	d.visited++
	if pages := d.size / d.pageSize; id >= uint64(pages) || d.visited > pages {
		return fmt.Errorf("page %d is out of place", id)
	}
	page := make([]byte, d.pageSize)
	offset := int64(id) * d.pageSize
	if _, err := d.file.ReadAt(page, offset); err != nil {
		return fmt.Errorf("read page %d: %w", id, err)
	}
	if length := (1 + int64(binary.LittleEndian.Uint32(page[12:]))) * d.pageSize; length > d.pageSize {
		if length > maxNode || length > d.size-offset {
			return fmt.Errorf("page %d is too long", id)
		}
		page = append(page, make([]byte, length-d.pageSize)...)
		if _, err := d.file.ReadAt(page[d.pageSize:], offset+d.pageSize); err != nil {
			return fmt.Errorf("read page %d: %w", id, err)
		}
	}
	if found := binary.LittleEndian.Uint64(page); found != id {
		return fmt.Errorf("page %d says that it is page %d", id, found)
	}
	return d.read(page, do)
}

// read reads one page, and the tree below it.
func (d *database) read(page []byte, do func(element) error) error {
	if len(page) < pageHead {
		return fmt.Errorf("a page is cut off")
	}
	kind, count := binary.LittleEndian.Uint16(page[8:]), int(binary.LittleEndian.Uint16(page[10:]))
	if pageHead+count*elementHead > len(page) || kind != branchPage && kind != leafPage {
		return fmt.Errorf("page %d is damaged", binary.LittleEndian.Uint64(page))
	}
	for i := range count {
		at := pageHead + i*elementHead
		head := page[at : at+elementHead]
		if kind == branchPage {
			if err := d.walk(binary.LittleEndian.Uint64(head[8:]), do); err != nil {
				return err
			}
			continue
		}
		begin := uint64(at) + uint64(binary.LittleEndian.Uint32(head[4:]))
		middle := begin + uint64(binary.LittleEndian.Uint32(head[8:]))
		end := middle + uint64(binary.LittleEndian.Uint32(head[12:]))
		if end > uint64(len(page)) {
			return fmt.Errorf("page %d is damaged", binary.LittleEndian.Uint64(page))
		}
		if err := do(element{key: page[begin:middle], value: page[middle:end], bucket: binary.LittleEndian.Uint32(head) == subtree}); err != nil {
			return err
		}
	}
	return nil
}
