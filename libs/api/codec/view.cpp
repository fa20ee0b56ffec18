// Decodes JSON into a view (a struct with the fields that a component uses). A fast reader handles the JSON that the
// API server writes; a complete one, based on nlohmann's parser, handles everything else.
#include "libs/api/codec/view.hpp"

#include <nlohmann/json.hpp>

#include <functional>

#include "libs/api/codec/json_text.hpp"

namespace kubeloop::api {
namespace {

constexpr std::size_t kMaxDepth = 100;

std::string in_quotes(const std::string& text) {
  return json_text(nlohmann::json(text));
}

// The slot for a value that is not null. An optional becomes present if its type `takes` such a value.
template <class Takes>
ViewType::Slot slot_for(ViewType::Slot slot, Takes takes) {
  if (!slot.type) return slot;
  if (!slot.type->inner) return std::invoke(takes, *slot.type) ? slot : ViewType::Slot{};
  const ViewType& inner = slot.type->inner();
  return std::invoke(takes, inner) ? ViewType::Slot{&inner, slot.type->fill(slot.at)} : ViewType::Slot{};
}

void put_string(const ViewType::Slot& slot, std::string_view value) {
  if (const auto to = slot_for(slot, &ViewType::string); to.type) to.type->string(to.at, value);
}
void put_integer(const ViewType::Slot& slot, std::int64_t value) {
  if (const auto to = slot_for(slot, &ViewType::integer); to.type) to.type->integer(to.at, value);
}
void put_boolean(const ViewType::Slot& slot, bool value) {
  if (const auto to = slot_for(slot, &ViewType::boolean); to.type) to.type->boolean(to.at, value);
}

// Writes parse events back as compact JSON, until the first value is complete.
class RawWriter {
 public:
  void start(RawJson& out) { out_ = &out; }
  bool is_active() const { return out_ != nullptr; }

  void scalar(std::string_view text) {
    separate();
    text_ += text;
    end_value();
  }
  void key(const std::string& name) {
    separate();
    text_ += in_quotes(name);
    text_ += ':';
    needs_comma_ = false;
  }
  void open(char bracket) {
    separate();
    text_ += bracket;
    needs_comma_ = false;
    ++depth_;
  }
  void close(char bracket) {
    text_ += bracket;
    --depth_;
    end_value();
  }
  std::size_t depth() const { return depth_; }

 private:
  void separate() {
    if (needs_comma_) text_ += ',';
  }
  void end_value() {
    needs_comma_ = depth_ > 0;
    if (depth_ == 0) std::exchange(out_, nullptr)->text = std::exchange(text_, {});
  }

  RawJson* out_ = nullptr;
  std::string text_;
  std::size_t depth_ = 0;
  bool needs_comma_ = false;
};

class Reader final : public nlohmann::json_sax<nlohmann::json> {
 public:
  Reader(const ViewType& type, void* at) : next_{&type, at} {}

  bool null() override {
    if (raw_.is_active()) return write("null");
    take();
    return true;
  }
  bool boolean(bool value) override {
    if (raw_.is_active()) return write(value ? "true" : "false");
    auto slot = take();
    if (begins_raw(slot)) return write(value ? "true" : "false");
    put_boolean(slot, value);
    return true;
  }
  bool number_integer(number_integer_t value) override { return integer(value); }
  bool number_unsigned(number_unsigned_t value) override { return integer(static_cast<std::int64_t>(value)); }
  bool number_float(number_float_t value, const string_t& text) override {
    if (raw_.is_active()) return write(text);
    auto slot = take();
    if (begins_raw(slot)) return write(text);
    put_string(slot, text);
    return true;
  }
  bool string(string_t& value) override {
    if (raw_.is_active()) return write(in_quotes(value));
    auto slot = take();
    if (begins_raw(slot)) return write(in_quotes(value));
    put_string(slot, value);
    return true;
  }
  bool binary(binary_t&) override { return true; }  // not in JSON

  bool start_object(std::size_t) override {
    if (raw_.is_active()) return open('{');
    auto slot = take();
    if (begins_raw(slot)) return open('{');
    return push(slot_for(slot, &ViewType::is_object), false);
  }
  bool key(string_t& name) override {
    if (raw_.is_active()) {
      raw_.key(name);
      return true;
    }
    auto& top = stack_.back();
    next_ = top.slot.type ? top.slot.type->member(top.slot.at, name) : ViewType::Slot{};
    return true;
  }
  bool end_object() override { return pop('}'); }
  bool start_array(std::size_t) override {
    if (raw_.is_active()) return open('[');
    auto slot = take();
    if (begins_raw(slot)) return open('[');
    return push(slot_for(slot, &ViewType::element), true);
  }
  bool end_array() override { return pop(']'); }
  bool parse_error(std::size_t, const std::string&, const nlohmann::detail::exception& e) override {
    error = e.what();
    return false;
  }

  std::string error;

 private:
  struct Frame {
    ViewType::Slot slot;  // its type is null when the value is skipped
    bool is_array;
  };

  // The slot for the next value.
  ViewType::Slot take() {
    if (!stack_.empty() && stack_.back().is_array) {
      auto& top = stack_.back();
      return top.slot.type ? top.slot.type->element(top.slot.at) : ViewType::Slot{};
    }
    return std::exchange(next_, ViewType::Slot{});
  }
  // If the value is kept as text, activates the writer, which takes the following events, and returns true.
  bool begins_raw(const ViewType::Slot& slot) {
    if (!slot.type || !slot.type->is_raw) return false;
    raw_.start(*static_cast<RawJson*>(slot.at));
    return true;
  }
  bool write(std::string_view text) {
    raw_.scalar(text);
    return true;
  }
  bool open(char bracket) {
    if (stack_.size() + raw_.depth() >= kMaxDepth) {
      error = "nested too deep";
      return false;
    }
    raw_.open(bracket);
    return true;
  }
  bool integer(std::int64_t value) {
    if (raw_.is_active()) return write(std::to_string(value));
    auto slot = take();
    if (begins_raw(slot)) return write(std::to_string(value));
    put_integer(slot, value);
    return true;
  }
  bool push(ViewType::Slot slot, bool is_array) {
    if (stack_.size() >= kMaxDepth) {
      error = "nested too deep";
      return false;
    }
    stack_.push_back({slot, is_array});
    return true;
  }
  bool pop(char bracket) {
    if (raw_.is_active()) {
      raw_.close(bracket);
      return true;
    }
    stack_.pop_back();
    return true;
  }

  ViewType::Slot next_;
  std::vector<Frame> stack_;
  RawWriter raw_;
};

class PlainReader {
 public:
  PlainReader(std::string_view text, Depth depth) : json_(text), skips_details_(depth == Depth::kOutline) {}

  bool read(ViewType::Slot slot) { return value(slot, 0) && json_.peek() == '\0'; }
  const char* at() const { return json_.at(); }

 private:
  bool value(const ViewType::Slot& slot, int depth) {
    if (!slot.type || (slot.is_detail && skips_details_)) return json_.skip(depth);
    if (depth >= PlainJson::kMaxDepth) return false;
    char first = json_.peek();
    if (slot.type->is_raw && first != 'n') return raw(*static_cast<RawJson*>(slot.at), depth);
    switch (first) {
      case '{':
        return object(slot_for(slot, &ViewType::is_object), depth);
      case '[':
        return list(slot_for(slot, &ViewType::element), depth);
      case '"':
        return string(slot);
      case 'n':
        return json_.word("null");
      case 't':
      case 'f': {
        bool is_true = first == 't';
        put_boolean(slot, is_true);
        return json_.word(is_true ? "true" : "false");
      }
      default: {
        std::int64_t number = 0;
        if (!json_.integer(number)) return false;
        put_integer(slot, number);
        return true;
      }
    }
  }

  bool string(const ViewType::Slot& slot) {
    std::string_view text;
    if (!json_.string(text)) return false;
    put_string(slot, text);
    return true;
  }

  bool object(const ViewType::Slot& slot, int depth) {
    if (!slot.type) return json_.skip(depth);
    json_.take('{');
    if (json_.take('}')) return true;
    do {
      std::string_view key;
      if (json_.peek() != '"' || !json_.string(key)) return false;
      ViewType::Slot next = slot.type->member(slot.at, key);
      if (!json_.take(':') || !value(next, depth + 1)) return false;
    } while (json_.take(','));
    return json_.take('}');
  }

  bool list(const ViewType::Slot& slot, int depth) {
    if (!slot.type) return json_.skip(depth);
    json_.take('[');
    if (json_.take(']')) return true;
    do {
      if (!value(slot.type->element(slot.at), depth + 1)) return false;
    } while (json_.take(','));
    slot.type->end_list(slot.at);
    return json_.take(']');
  }

  // Copies the text of the value. False when it is not compact.
  bool raw(RawJson& out, int depth) {
    const char* from = json_.at();
    json_.expect_compact();
    if (!json_.skip(depth) || !json_.is_compact()) return false;
    out.text = std::string_view(from, json_.at());
    return true;
  }

  PlainJson json_;
  bool skips_details_;
};

}  // namespace

bool read_plain_view(std::string_view text, const ViewType& type, void* at, Depth depth) {
  PlainReader reader(text, depth);
  return reader.read({&type, at}) && reader.at() == text.data() + text.size();
}

void read_document_view(const nlohmann::json& document, const ViewType& type, void* at) {
  using Kind = nlohmann::json::value_t;
  if (type.is_raw) {
    if (!document.is_null()) static_cast<RawJson*>(at)->text = json_text(document);
    return;
  }
  const ViewType::Slot slot{&type, at};
  switch (document.type()) {
    case Kind::object:
      if (const auto object = slot_for(slot, &ViewType::is_object); object.type) {
        for (const auto& [key, value] : document.get_ref<const nlohmann::json::object_t&>()) {
          const auto member = object.type->member(object.at, key);
          if (member.type) read_document_view(value, *member.type, member.at);
        }
      }
      return;
    case Kind::array:
      if (const auto list = slot_for(slot, &ViewType::element); list.type) {
        for (const auto& value : document.get_ref<const nlohmann::json::array_t&>()) {
          const auto element = list.type->element(list.at);
          read_document_view(value, *element.type, element.at);
        }
        list.type->end_list(list.at);
      }
      return;
    case Kind::string:
      return put_string(slot, document.get_ref<const std::string&>());
    case Kind::boolean:
      return put_boolean(slot, document.get<bool>());
    case Kind::number_integer:
    case Kind::number_unsigned:
      return put_integer(slot, document.get<std::int64_t>());
    case Kind::number_float:
      return put_string(slot, document.dump());
    default:
      return;
  }
}

Result<void> read_view(std::string_view text, const ViewType& type, void* at) {
  Reader reader(type, at);
  if (nlohmann::json::sax_parse(text, &reader)) return {};
  return failure(400, "BadRequest", "cannot read the object: " + reader.error);
}

}  // namespace kubeloop::api
