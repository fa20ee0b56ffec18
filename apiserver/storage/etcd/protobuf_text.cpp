// Implements ProtobufText. A Plan, made once for each type, lists the members of its JSON object in the order in which
// they are written, and finds the member for a field number.
#include "apiserver/storage/etcd/protobuf_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <deque>
#include <map>

#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/codec/protobuf_wire.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::apiserver::etcd_driver {
namespace {

using api::Scalar;
using api::Shape;
using api::WireField;
using api::WireReader;

constexpr std::size_t kNoIndex = static_cast<std::size_t>(-1);

struct Plan;

struct Member {
  const api::Field* field = nullptr;
  std::string name;            // in quotes, with the colon
  std::string when_absent;     // its value then; "": it is left out
  const Plan* plan = nullptr;  // of a struct
  bool is_revision = false;    // the resourceVersion of the object itself
};

// Where a field of the message belongs: to a member, or, if it is an embedded struct, its own fields do.
struct Route {
  std::size_t member = kNoIndex;
  std::vector<Route> embedded;
};

struct Plan {
  std::vector<Member> members;
  std::vector<Route> routes;  // by field number
};

// Paths such as "spec.nodeName". Empty: everything.
using Paths = std::vector<std::string_view>;

std::vector<Route> routes_of(const api::Type& type, const std::vector<Member>& members) {
  std::vector<Route> routes;
  for (const api::Field& field : type.fields) {
    const auto number = static_cast<std::size_t>(field.number);
    if (number == 0) continue;
    if (routes.size() <= number) routes.resize(number + 1);
    if (field.is_inline) routes[number].embedded = routes_of(*field.type, members);
    const auto member = std::ranges::find(members, &field, &Member::field);
    if (member != members.end()) routes[number].member = static_cast<std::size_t>(member - members.begin());
  }
  return routes;
}

// The rest of those paths that begin with `name`. Nothing when none does.
std::optional<Paths> paths_below(const Paths& paths, std::string_view name) {
  if (paths.empty() || std::ranges::count(paths, name) > 0) return Paths();
  Paths below;
  for (const auto path : paths) {
    if (path.starts_with(name) && path[name.size()] == '.') below.push_back(path.substr(name.size() + 1));
  }
  if (below.empty()) return std::nullopt;
  return below;
}

class Planner {
 public:
  explicit Planner(std::deque<Plan>& plans) : plans_(plans) {}

  // Its metadata comes first, and has a place for the revision.
  const Plan& of_object(const api::Type& type) {
    Plan& plan = make(type, Paths());
    const auto found = std::ranges::find(plan.members, "\"metadata\":", &Member::name);
    std::rotate(plan.members.begin(), found, found + 1);
    plan.routes = routes_of(type, plan.members);
    Plan& metadata = plans_.emplace_back(*plan.members.front().plan);
    std::ranges::find(metadata.members, "\"resourceVersion\":", &Member::name)->is_revision = true;
    plan.members.front().plan = &metadata;
    return plan;
  }

  Plan& make(const api::Type& type, const Paths& paths) {
    Plan& plan = plans_.emplace_back();
    if (paths.empty()) whole_.emplace(&type, &plan);
    auto defaults = nlohmann::json::object();
    api::apply_defaults(type, defaults);
    // A default member is not one of an absent field, but of a struct without any.
    defaults.erase(type.default_member);
    for (const api::Field& field : type.fields) {
      if (field.is_inline) defaults.erase(field.type->default_member);
    }
    for (const auto& [fingerprint, field] : type.by_name) {
      const auto below = paths_below(paths, field->name);
      const bool is_type_meta = field->number == 0;
      if (!below || is_type_meta) continue;
      Member member;
      member.field = field;
      api::append_name(member.name, field->name);
      if (defaults.contains(field->name)) member.when_absent = api::json_text(defaults[field->name]);
      if (field->type != nullptr) member.plan = &find_or_make(*field->type, *below);
      plan.members.push_back(std::move(member));
    }
    // The order in which the hub itself writes the members.
    if (type.name == "meta/v1.ManagedFieldsEntry") {
      std::ranges::sort(plan.members, {}, [](const Member& member) { return member.field->number; });
    } else {
      std::ranges::sort(plan.members, {}, [](const Member& member) { return std::string_view(member.field->name); });
    }
    plan.routes = routes_of(type, plan.members);
    return plan;
  }

 private:
  const Plan& find_or_make(const api::Type& type, const Paths& paths) {
    const auto known = whole_.find(&type);
    return paths.empty() && known != whole_.end() ? *known->second : make(type, paths);
  }

  std::deque<Plan>& plans_;
  std::map<const api::Type*, const Plan*> whole_;  // never iterated
};

// The fields 1 to 3 of a small message, such as an entry of a map. One that is absent has the number 0.
struct SmallMessage {
  explicit SmallMessage(std::string_view bytes) {
    WireReader reader(bytes);
    while (const auto wire = reader.next()) {
      if (wire->number == 1) first = *wire;
      if (wire->number == 2) second = *wire;
      if (wire->number == 3) third = *wire;
    }
    is_malformed = reader.failed();
  }

  WireField first, second, third;
  bool is_malformed = false;
};

// Whether the field counts as absent, although Kubernetes has written it to the wire.
bool is_omitted(const api::Field& field, const WireField& wire) {
  if (field.shape != Shape::kOne) return false;
  const bool is_zero = wire.bytes.empty() && wire.value == 0;
  switch (field.scalar) {
    case Scalar::kTime:
    case Scalar::kMicroTime:
    case Scalar::kRaw:
      return is_zero;
    case Scalar::kString:
    case Scalar::kBytes:
    case Scalar::kInt32:
    case Scalar::kInt64:
    case Scalar::kBool:
      return is_zero && field.is_omitted_when_empty && !field.is_pointer;
    default:
      return false;
  }
}

// Its recursion follows the types, of which only the schemas of definitions contain themselves; kMaxDepth ends that.
class TextWriter {
 public:
  explicit TextWriter(api::StoredText& text) : text_(text), out_(text.json) {}

  bool is_malformed() const { return is_malformed_; }

  // `separator` comes before the first member.
  void add_struct(const Plan& plan, std::string_view message, char separator = '{') {
    if (++depth_ > kMaxDepth) is_malformed_ = true;
    const std::size_t first_slot = slots_.size(), first_item = items_.size();
    slots_.resize(first_slot + plan.members.size());
    if (!is_malformed_) gather(plan.routes, message, first_slot);
    for (std::size_t i = 0; i < plan.members.size(); ++i) {
      const Member& member = plan.members[i];
      const Slot slot = slots_[first_slot + i];
      const bool is_absent = slot.first == kNoIndex || is_omitted(*member.field, items_[slot.last].wire);
      if (is_absent && member.when_absent.empty() && !member.is_revision) continue;
      out_ += std::exchange(separator, ',');
      out_ += member.name;
      if (member.is_revision) {
        out_ += "\"\"";
        text_.revision_at = static_cast<std::uint32_t>(out_.size() - 1);
      } else if (is_absent) {
        out_ += member.when_absent;
      } else {
        add_member(member, slot);
      }
    }
    if (separator == '{') out_ += '{';
    out_ += '}';
    slots_.resize(first_slot);
    items_.resize(first_item);
    --depth_;
  }

 private:
  static constexpr int kMaxDepth = 30;

  // The fields of one member are a list in `items_`.
  struct Item {
    WireField wire;
    std::size_t next = kNoIndex;
  };
  struct Slot {
    std::size_t first = kNoIndex, last = kNoIndex;
  };

  void gather(const std::vector<Route>& routes, std::string_view message, std::size_t first_slot) {
    WireReader reader(message);
    while (const auto wire = reader.next()) {
      const auto number = static_cast<std::size_t>(wire->number);
      if (number >= routes.size()) continue;
      const Route& route = routes[number];
      if (!route.embedded.empty()) gather(route.embedded, wire->bytes, first_slot);
      if (route.member == kNoIndex) continue;
      Slot& slot = slots_[first_slot + route.member];
      if (slot.first == kNoIndex) {
        slot.first = items_.size();
      } else {
        items_[slot.last].next = items_.size();
      }
      slot.last = items_.size();
      items_.push_back(Item{*wire});
    }
    is_malformed_ |= reader.failed();
  }

  void add_member(const Member& member, Slot slot) {
    const Shape shape = member.field->shape;
    if (shape == Shape::kOne) return add_value(member, items_[slot.last].wire);
    char separator = shape == Shape::kList ? '[' : '{';
    for (std::size_t i = slot.first; i != kNoIndex; i = items_[i].next) {
      out_ += std::exchange(separator, ',');
      if (shape == Shape::kList) {
        add_value(member, items_[i].wire);
      } else {
        const SmallMessage entry = open(items_[i].wire);
        api::append_name(out_, entry.first.bytes);
        add_value(member, entry.second);
      }
    }
    out_ += shape == Shape::kList ? ']' : '}';
  }

  SmallMessage open(const WireField& wire) {
    const SmallMessage message(wire.bytes);
    is_malformed_ |= message.is_malformed;
    return message;
  }

  // `wire` is a copy, because `items_` may grow meanwhile.
  void add_value(const Member& member, WireField wire) {
    const Scalar scalar = member.field->scalar;
    const bool is_number = scalar == Scalar::kInt32 || scalar == Scalar::kInt64 || scalar == Scalar::kBool;
    if (wire.number != 0 && wire.wire_type != (is_number ? 0 : 2)) is_malformed_ = true;
    switch (scalar) {
      case Scalar::kNone:
        return add_struct(*member.plan, wire.bytes);
      case Scalar::kString:
        return add_string(wire.bytes);
      case Scalar::kInt32:
        return add_number(static_cast<std::int32_t>(wire.value));
      case Scalar::kInt64:
        return add_number(static_cast<std::int64_t>(wire.value));
      case Scalar::kBool:
        out_ += wire.value != 0 ? "true" : "false";
        return;
      case Scalar::kBytes:
        return add_string(crypto::base64_encode(wire.bytes));
      case Scalar::kQuantity: {
        const auto amount = open(wire).first.bytes;
        return add_string(amount.empty() ? "0" : amount);
      }
      case Scalar::kIntOrString:
        return add_int_or_string(open(wire));
      case Scalar::kTime:
      case Scalar::kMicroTime:
        return add_time(open(wire), scalar == Scalar::kMicroTime);
      case Scalar::kRaw:
        return member.field->alias.ends_with(".ExtraValue") ? add_strings(wire.bytes) : add_raw(open(wire).first.bytes);
      case Scalar::kDouble:
      case Scalar::kDuration:
        is_malformed_ = true;  // no kind that is stored as protobuf has these
    }
  }

  void add_string(std::string_view text) {
    api::append_name(out_, text);
    out_.pop_back();  // the colon
  }

  void add_number(std::int64_t number) {
    const fmt::format_int digits(number);
    out_.append(digits.data(), digits.size());
  }

  // {1: 0 for a number and 1 for a string, 2: the number, 3: the string}
  void add_int_or_string(const SmallMessage& value) {
    if (value.first.value != 0) return add_string(value.third.bytes);
    add_number(static_cast<std::int32_t>(value.second.value));
  }

  // Appends the last digits of `number`, then `after`.
  void add_digits(std::int64_t number, std::size_t digits, char after) {
    out_.append(digits, '0');
    for (std::size_t i = 1; i <= digits; ++i, number /= 10)
      out_[out_.size() - i] = static_cast<char>('0' + number % 10);
    out_ += after;
  }

  // {1: seconds since 1970, 2: nanoseconds}
  void add_time(const SmallMessage& time, bool is_micro) {
    constexpr std::int64_t kYearZero = -62'167'219'200, kEndOfYear9999 = 253'402'300'799;
    const auto seconds = static_cast<std::int64_t>(time.first.value);
    if (seconds < kYearZero || seconds > kEndOfYear9999 || time.second.value >= 1'000'000'000) {
      is_malformed_ = true;
      return;
    }
    const std::chrono::sys_seconds instant{std::chrono::seconds(seconds)};
    const auto day = std::chrono::floor<std::chrono::days>(instant);
    const std::chrono::year_month_day date(day);
    const std::int64_t of_day = (instant - day).count();
    out_ += '"';
    add_digits(static_cast<int>(date.year()), 4, '-');
    add_digits(static_cast<unsigned>(date.month()), 2, '-');
    add_digits(static_cast<unsigned>(date.day()), 2, 'T');
    add_digits(of_day / 3600, 2, ':');
    add_digits(of_day / 60 % 60, 2, ':');
    add_digits(of_day % 60, 2, is_micro ? '.' : 'Z');
    if (is_micro) add_digits(static_cast<std::int64_t>(time.second.value / 1000), 6, 'Z');
    out_ += '"';
  }

  // {1: a string, repeated}
  void add_strings(std::string_view message) {
    out_ += '[';
    WireReader reader(message);
    while (const auto wire = reader.next()) {
      if (out_.back() != '[') out_ += ',';
      add_string(wire->bytes);
    }
    is_malformed_ |= reader.failed();
    out_ += ']';
  }

  // JSON text. It is copied if it is plain and on one line.
  void add_raw(std::string_view json) {
    if (json.empty()) json = "null";
    api::PlainJson plain(json);
    const bool is_plain = plain.skip(2 * depth_) && plain.at() == json.data() + json.size();
    if (is_plain && !json.contains('\n') && !json.contains('\r') && !json.contains('\t')) {
      out_ += json;
    } else if (const auto parsed = api::parse_json(json)) {
      api::append_document(out_, *parsed);
    } else {
      is_malformed_ = true;
    }
  }

  api::StoredText& text_;
  std::string& out_;
  std::vector<Item> items_;  // of the struct that is written and of those around it
  std::vector<Slot> slots_;  // the same, for each of their members
  int depth_ = 0;
  bool is_malformed_ = false;
};

}  // namespace

struct ProtobufText::Plans {
  std::deque<Plan> all;
  const Plan* whole = nullptr;
  const Plan* for_header = nullptr;
  std::string beginning;  // with apiVersion and kind
};

ProtobufText::ProtobufText(const api::KindInfo& kind) {
  auto plans = std::make_unique<Plans>();
  Planner planner(plans->all);
  plans->whole = &planner.of_object(*kind.type);
  // The last two are what field_text() reads in place of `source` and `status.successful`.
  Paths paths{"metadata.name",   "metadata.namespace", "metadata.uid",
              "metadata.labels", "reportingComponent", "status.succeeded"};
  paths.insert(paths.end(), kind.selectable_fields.begin(), kind.selectable_fields.end());
  plans->for_header = &planner.make(*kind.type, paths);
  plans->beginning = fmt::format(R"({{"apiVersion":"{}","kind":"{}")", kind.api_version(), kind.kind);
  plans_ = std::move(plans);
}

ProtobufText::~ProtobufText() = default;

std::optional<api::StoredText> ProtobufText::whole(std::string_view message) const {
  constexpr std::size_t kUsualGrowth = 2000;
  api::StoredText text;
  text.json.reserve(2 * message.size() + kUsualGrowth);
  text.json = plans_->beginning;
  text.metadata_at = static_cast<std::uint32_t>(text.json.size() + 1);
  TextWriter writer(text);
  writer.add_struct(*plans_->whole, message, ',');
  if (writer.is_malformed() || text.revision_at == 0) return std::nullopt;
  text.json.shrink_to_fit();
  return text;
}

nlohmann::json ProtobufText::for_header(std::string_view message) const {
  api::StoredText text;
  TextWriter(text).add_struct(*plans_->for_header, message);
  return api::parse_document(text.json);
}

}  // namespace kubeloop::apiserver::etcd_driver
