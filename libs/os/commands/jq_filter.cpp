// Runs the filters of jq. Each passes its results, one after the other, to what follows it.
#include "libs/os/commands/jq_filter.hpp"

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::jq {

bool Runner::run(const Filter& filter, const Item& input, const Binding* scope, const Emit& emit) {
  shell.process().work(kCommandCost / 5);
  if (depth_ >= kMaxRunDepth) fail("the filter runs too deeply");
  struct Depth {
    int& value;
    ~Depth() { --value; }
  } const depth{++depth_};
  return filter.form == Filter::Form::kCall ? run_call(filter, input, scope, emit)
                                            : run_form(filter, input, scope, emit);
}

bool Runner::run_form(const Filter& filter, const Item& input, const Binding* scope, const Emit& emit) {
  using enum Filter::Form;
  auto part = [&](std::size_t i, const Emit& use) { return run(filter.parts[i], input, scope, use); };
  switch (filter.form) {
    case kString:
      return emit({string(filter.text)});
    case kNumber:
      return emit({number(leading_number<double>(filter.text))});
    case kVariable:
      for (; scope->name != filter.text; scope = scope->outer) shell.scan(1);
      return scope->filter ? run(*scope->filter, input, scope->scope, emit) : emit({scope->value});
    case kIndex:
      return part(1, [&](const Item& key) {
        return part(0, [&](const Item& owner) {
          const Step step{owner.step, key.value};
          return emit({index(owner.value, key.value), owner.step ? &step : nullptr});
        });
      });
    case kEach:
      return part(0, [&](const Item& owner) { return run_each(owner, emit); });
    case kPipe:
      return part(0, [&](const Item& one) { return run(filter.parts[1], one, scope, emit); });
    case kComma:
      return part(0, emit) && part(1, emit);
    case kOtherwise:
      return run_otherwise(filter, input, scope, emit);
    case kBinary:
      return part(1, [&](const Item& b) {
        return part(0, [&](const Item& a) { return emit({calculate(filter.text, a.value, b.value)}); });
      });
    case kIf:
      return part(0, [&](const Item& condition) { return part(condition.value.is_true() ? 1 : 2, emit); });
    case kTry:
      return run_try(filter, input, scope, emit);
    case kArray: {
      const Value all = make(Kind::kArray);
      part(0, [&](const Item& one) { return add(all, one.value), true; });
      return emit({all});
    }
    case kBind:
      return part(0, [&](const Item& one) {
        const Binding inner{scope, filter.text, one.value};
        return run(filter.parts[1], input, &inner, emit);
      });
    case kReduce:
      return part(1, [&](const Item& start) { return emit({reduced(filter, input, scope, start.value)}); });
    default:
      return emit(input);
  }
}

bool Runner::run_each(const Item& owner, const Emit& emit) {
  const Value& all = owner.value;
  if (!all.has_items()) fail("Cannot iterate over " + described(all));
  for (std::size_t i = 0; i < all->items.size(); ++i) {
    shell.scan(20);
    const Step step{owner.step, all.kind == Kind::kObject ? all->keys[i] : number(static_cast<double>(i))};
    if (!emit({all->items[i], owner.step ? &step : nullptr})) return false;
  }
  return true;
}

bool Runner::run_try(const Filter& filter, const Item& input, const Binding* scope, const Emit& emit) {
  bool is_in_body = true;  // an error of what follows the body is not caught
  Value message;
  try {
    return run(filter.parts[0], input, scope, [&](const Item& one) {
      is_in_body = false;
      const bool goes_on = emit(one);
      is_in_body = true;
      return goes_on;
    });
  } catch (const Failure& failure) {
    if (!is_in_body) throw;
    message = failure.message;
  }
  shell.process().work(kCommandCost * 10);
  return run(filter.parts[1], {message}, scope, emit);
}

bool Runner::run_otherwise(const Filter& filter, const Item& input, const Binding* scope, const Emit& emit) {
  bool has_any = false;
  const bool goes_on = run(filter.parts[0], input, scope, [&](const Item& one) {
    has_any = has_any || one.value.is_true();
    return !one.value.is_true() || emit(one);
  });
  return has_any ? goes_on : run(filter.parts[1], input, scope, emit);
}

Value Runner::reduced(const Filter& filter, const Item& input, const Binding* scope, Value state) {
  run(filter.parts[0], input, scope, [&](const Item& one) {
    const Binding inner{scope, filter.text, one.value};
    return run(filter.parts[2], {std::exchange(state, Value())}, &inner,
               [&](const Item& next) { return state = next.value, true; });
  });
  return state;
}

}  // namespace kubeloop::kubelet_sim::jq
