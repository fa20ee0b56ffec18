// Unifies types, with dyn fitting everything.
#include "libs/cel/check/substitutions.hpp"

namespace kubeloop::cel {
namespace {

bool may_be_null(const Type& type) {
  return type.kind == Kind::kNull || type.kind == Kind::kObject || type.kind == Kind::kOpaque ||
         type.kind == Kind::kOptional || type.kind == Kind::kDuration || type.kind == Kind::kTimestamp;
}

// The type itself when nothing has changed, so that it keeps its sizes.
TypePtr with_parts(const TypePtr& type, TypePtr key, TypePtr element) {
  if (key == type->key && element == type->element) return type;
  return share({.kind = type->kind, .key = std::move(key), .element = std::move(element)});
}

}  // namespace

class Substitutions::Visit {
 public:
  explicit Visit(Substitutions& owner) : owner_(owner) {
    if (++owner_.steps_ > kMaxTypeSteps || ++owner_.depth_ > kMaxTypeDepth) throw TypesTooComplex();
  }
  Visit(const Visit&) = delete;
  ~Visit() { --owner_.depth_; }

 private:
  Substitutions& owner_;
};

TypePtr Substitutions::fresh_variable() {
  return variables_.emplace_back(type_parameter("_var" + std::to_string(variables_.size())));
}

TypePtr Substitutions::instantiated(const TypePtr& type, Renaming& renaming) {
  if (!type) return nullptr;
  if (type->kind != Kind::kParameter) {
    TypePtr key = instantiated(type->key, renaming);
    return with_parts(type, std::move(key), instantiated(type->element, renaming));
  }
  for (const auto& [name, variable] : renaming) {
    if (name == type->name) return variable;
  }
  return renaming.emplace_back(type->name, fresh_variable()).second;
}

bool Substitutions::unify(const TypePtr& a, const TypePtr& b) {
  return unify_all({&a, 1}, {&b, 1});
}

bool Substitutions::unify_all(std::span<const TypePtr> a, std::span<const TypePtr> b) {
  undo_.clear();
  bool do_fit = a.size() == b.size();
  for (std::size_t i = 0; do_fit && i < a.size(); ++i) do_fit = fits(a[i], b[i]);
  for (; !do_fit && !undo_.empty(); undo_.pop_back()) bindings_[undo_.back().first] = undo_.back().second;
  return do_fit;
}

const TypePtr& Substitutions::more_general(const TypePtr& a, const TypePtr& b) {
  // NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): both callers pass variables
  return is_at_most_as_specific(*a, *b) ? a : b;
}

TypePtr Substitutions::substituted(const TypePtr& type, bool is_final) {
  if (!type) return nullptr;
  const Visit visit(*this);
  if (const TypePtr bound = binding_of(*type)) return substituted(bound, is_final);
  if (type->kind == Kind::kParameter && is_final) return dyn_type();
  return with_parts(type, substituted(type->key, is_final), substituted(type->element, is_final));
}

bool Substitutions::fits(const TypePtr& a, const TypePtr& b) {
  const Visit visit(*this);
  if (a == b) return true;
  if (b->kind == Kind::kParameter) {
    if (fits_variable(a, b)) return true;
    if (binding_of(*b)) return false;
  }
  if (a->kind == Kind::kParameter) return fits_variable(b, a);
  const auto is_anything = [](const Type& type) { return type.kind == Kind::kDyn || type.kind == Kind::kError; };
  if (is_anything(*a) || is_anything(*b)) return true;
  if (a->kind == Kind::kNull) return may_be_null(*b);
  if (b->kind == Kind::kNull) return may_be_null(*a);
  if (a->kind != b->kind || a->name != b->name) return false;
  if (a->kind == Kind::kType || !a->element) return true;
  return (!a->key || fits(a->key, b->key)) && fits(a->element, b->element);
}

bool Substitutions::fits_variable(const TypePtr& type, const TypePtr& variable) {
  const TypePtr bound = binding_of(*variable);
  if (bound && !fits(type, bound)) return false;
  const TypePtr& general = bound ? more_general(type, bound) : type;
  if (occurs(*variable, *general)) return bound != nullptr;
  bind(*variable, general);
  return true;
}

bool Substitutions::is_at_most_as_specific(const Type& a, const Type& b) {
  const Visit visit(*this);
  if (a.kind == Kind::kDyn || a.kind == Kind::kParameter) return true;
  if (a.kind != b.kind || a.name != b.name) return false;
  if (a.kind == Kind::kType || !a.element) return true;
  return (!a.key || is_at_most_as_specific(*a.key, *b.key)) && is_at_most_as_specific(*a.element, *b.element);
}

bool Substitutions::occurs(const Type& variable, const Type& type) {
  const Visit visit(*this);
  if (&variable == &type) return true;
  if (const TypePtr bound = binding_of(type)) return occurs(variable, *bound);
  return (type.key && occurs(variable, *type.key)) || (type.element && occurs(variable, *type.element));
}

TypePtr Substitutions::binding_of(const Type& type) const {
  if (type.kind != Kind::kParameter) return nullptr;
  const auto found = bindings_.find(&type);
  return found == bindings_.end() ? nullptr : found->second;
}

void Substitutions::bind(const Type& variable, TypePtr type) {
  undo_.emplace_back(&variable, std::exchange(bindings_[&variable], std::move(type)));
}

}  // namespace kubeloop::cel
