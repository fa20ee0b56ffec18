// Builds the schema from the parsed tables and looks up types and kinds in it.
#include "libs/api/schema/schema.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <mutex>
#include <tuple>
#include <unordered_map>

#include "libs/api/schema/table_parser.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::api {

namespace {

using KindPlace = std::tuple<std::string_view, std::string_view, std::string_view>;

KindPlace place_of(const KindPtr& kind) {
  return {kind->group, kind->plural, kind->version};
}

// Also those of lines that a gate removes, so that a function has the same index in every release.
std::vector<std::string> called_functions(const std::vector<EmbeddedTable>& tables) {
  std::vector<std::string> functions;
  for (const auto& [name, text] : tables) {
    for (const auto line : split(text, '\n')) {
      const auto mark = line.find(" ! ");
      if (mark == std::string_view::npos || !(line.contains("call ") || line.contains("guard "))) continue;
      std::ignore = parse_rule(line.substr(mark + 2), functions);  // parse_tables() reports what is wrong
    }
  }
  return functions;
}

}  // namespace

struct Schema::Tables : ParsedTables {
  std::unordered_multimap<std::string_view, const KindInfo*> by_plural;  // only served kinds
};

const Field* Type::find(std::string_view json_name) const {
  if (!by_name.empty()) {
    const std::size_t wanted = fingerprint(json_name);
    for (const auto& [known, field] : by_name) {
      if (known == wanted && field->name == json_name) return field;
    }
    return nullptr;
  }
  for (const Field& field : fields) {  // the index by_name does not exist yet
    if (field.is_inline) {
      if (const Field* inner = field.type->find(json_name)) return inner;
    } else if (field.name == json_name) {
      return &field;
    }
  }
  return nullptr;
}

Schema::Schema() : tables_(std::make_shared<Tables>()) {}
Schema::~Schema() = default;

const SchemaPtr& Schema::of(KubernetesRelease release) {
  static std::array<std::pair<std::once_flag, SchemaPtr>, std::size(kReleases)> schemas;
  auto& known = schemas[release_index(release)];
  std::call_once(known.first, [&] {
    auto parsed = parse(embedded_tables(), FeatureGates(release));
    if (!parsed) {
      std::fprintf(stderr, "built-in schema: %s\n", parsed.error().message().c_str());
      std::abort();
    }
    known.second = std::move(*parsed);
  });
  return known.second;
}

SchemaPtr Schema::with_custom_kinds(std::string_view group_resource, const std::vector<KindPtr>& kinds) const {
  std::shared_ptr<Schema> next(new Schema(*this));
  auto& all = next->custom_kinds_;
  std::erase_if(all, [&](const KindPtr& kind) { return kind->full_name == group_resource; });
  for (const KindPtr& kind : kinds) all.insert(std::ranges::lower_bound(all, place_of(kind), {}, place_of), kind);
  ++next->version_;
  return next;
}

Result<std::unique_ptr<Schema>> Schema::parse(const std::vector<std::pair<std::string, std::string>>& named_texts,
                                              const FeatureGates& gates) {
  std::vector<EmbeddedTable> chosen;
  chosen.reserve(named_texts.size());
  for (const auto& [name, text] : named_texts) chosen.emplace_back(name, apply_gates(text, gates));
  auto parsed = parse_tables(chosen, called_functions(named_texts));
  if (!parsed) return std::unexpected(std::move(parsed.error()));
  for (auto& kind : parsed->kinds) {
    kind->full_name = kind->group.empty() ? kind->plural : kind->plural + "." + kind->group;
    kind->gates = gates;
  }
  std::unique_ptr<Schema> schema(new Schema());
  schema->gates_ = gates;
  Tables& tables = *schema->tables_;
  static_cast<ParsedTables&>(tables) = std::move(*parsed);
  order_message_fields(tables.types);
  for (const auto& kind : tables.kinds) {
    if (kind->is_served) tables.by_plural.emplace(kind->plural, kind.get());
  }
  return schema;
}

const Type* Schema::find_type(std::string_view name) const {
  auto at = tables_->types.find(name);
  return at == tables_->types.end() ? nullptr : at->second.get();
}

const KindInfo* Schema::find_resource(std::string_view group, std::string_view version, std::string_view plural) const {
  auto [kind, end] = tables_->by_plural.equal_range(plural);
  for (; kind != end; ++kind) {
    const KindInfo* info = kind->second;
    if (info->group == group && info->version == version && info->is_served) return info;
  }
  const KindPlace wanted(group, plural, version);
  const auto custom = std::ranges::lower_bound(custom_kinds_, wanted, {}, place_of);
  return custom != custom_kinds_.end() && place_of(*custom) == wanted ? custom->get() : nullptr;
}

const KindInfo* Schema::find_kind(std::string_view group, std::string_view version, std::string_view kind) const {
  for (const auto& info : tables_->kinds) {
    if (info->group == group && info->version == version && info->kind == kind) return info.get();
  }
  auto custom = std::ranges::lower_bound(custom_kinds_, KindPlace(group, "", ""), {}, place_of);
  for (; custom != custom_kinds_.end() && (*custom)->group == group; ++custom) {
    if ((*custom)->version == version && (*custom)->kind == kind) return custom->get();
  }
  return nullptr;
}

const std::vector<std::unique_ptr<KindInfo>>& Schema::kinds() const {
  return tables_->kinds;
}
const std::map<std::string, std::unique_ptr<Type>, std::less<>>& Schema::types() const {
  return tables_->types;
}
const std::vector<std::string>& Schema::rule_functions() const {
  return tables_->rule_functions;
}

}  // namespace kubeloop::api
