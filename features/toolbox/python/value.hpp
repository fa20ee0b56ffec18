// The values of a Python program, and the heap that counts and frees them.
#pragma once
#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "features/toolbox/python/syntax.hpp"
#include "libs/os/kernel/streams.hpp"

namespace kubeloop::kubelet_sim::python {

using Whole = std::int64_t;  // a larger number is an Obstacle

// The comments say what its Object holds.
enum class Type {
  kNone,
  kBool,
  kInt,
  kFloat,
  kStr,        // text, in UTF-8
  kBytes,      // text
  kByteArray,  // text
  kList,       // items; text: "dict_keys" and the like, if it stands for a view or an iterator
  kTuple,      // items
  kDict,       // items: key, value, key, value, ...; index
  kRange,      // items: start, stop, step
  kGenerator,  // code; items: scope, first source; none when it is used up
  kFunction,   // code; items: scope, the default of each parameter
  kNative,     // text: its name in the library; items: the owner, if it is a method
  kModule,     // text: its name
  kError,      // text: its class; items: its arguments
  kFile,       // text: its mode; stream, unless it is closed
  kScope,      // items: the outer scope, the variables; index
};

struct Object;
struct Value {
  Type type = Type::kNone;
  union {
    Whole whole = 0;
    double real;
  };
  std::shared_ptr<Object> object;

  Object* operator->() const { return object.get(); }
  bool is_none() const { return type == Type::kNone; }
  bool is_whole() const { return type == Type::kBool || type == Type::kInt; }
  bool is_number() const { return is_whole() || type == Type::kFloat; }
  bool is_bytes() const { return type == Type::kBytes || type == Type::kByteArray; }
  bool has_text() const { return type == Type::kStr || is_bytes(); }
  bool has_items() const { return type == Type::kList || type == Type::kTuple; }
};
Value boolean(bool is_true);
Value integer(Whole number);
Value floating(double number);
std::string type_name(const Value& value);

// Must outlive its objects.
struct Heap {
  Heap() = default;
  Heap(const Heap&) = delete;
  ~Heap();  // frees the objects that hold each other

  std::list<Object*> objects;
  std::vector<std::vector<Value>> dying;  // freed in a loop, since lists may be nested deeper than the stack allows
  bool is_freeing = false;
  Whole bytes = 0, pretended_bytes = 0;
};

struct Object {
  explicit Object(Heap& owner) : heap(owner), place(owner.objects.insert(owner.objects.end(), this)) {}
  Object(const Object&) = delete;
  ~Object();
  // Tells the heap its present size.
  void recount();

  Heap& heap;
  std::list<Object*>::iterator place;
  std::string text;
  std::vector<Value> items;
  std::map<std::string, std::size_t, std::less<>> index;  // of items
  const Node* code = nullptr;
  StreamPointer stream;
  // Above 0, the value is this long but not kept: its text or items repeat, or are unknown if there are none.
  Whole pretended_size = 0;
  Whole index_bytes = 0, counted = 0, counted_as_pretended = 0;
};

}  // namespace kubeloop::kubelet_sim::python
