// Caches the documents that describe the schema (OpenAPI and aggregated discovery), because making them is slow,
// clients ask for them regularly, and the schema seldom changes. Owned by the hub.
#pragma once
#include <array>
#include <cstdint>
#include <memory>
#include <string>

#include "libs/api/schema/schema.hpp"

namespace kubeloop::apiserver {

struct OpenApiDocuments;  // openapi.cpp

class SchemaDocuments {
 public:
  struct Discovery {
    std::string text, etag;
  };

  // They outlive a change of the custom kinds, and follow it themselves.
  std::shared_ptr<OpenApiDocuments> openapi();
  // The aggregated discovery of the core group, or of all others.
  const Discovery& discovery(const api::Schema& schema, bool is_core);

 private:
  void follow(const api::Schema& schema) {
    if (version_ != schema.version()) discovery_ = {};
    version_ = schema.version();
  }

  std::uint64_t version_ = 0;
  std::shared_ptr<OpenApiDocuments> openapi_;
  std::array<Discovery, 2> discovery_;
};

}  // namespace kubeloop::apiserver
