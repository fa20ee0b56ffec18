// Tests reading the members of a JSON document of any form.
#include "libs/api/codec/json_member.hpp"

#include <doctest/doctest.h>

TEST_CASE("a JSON member that is absent or of another type reads as empty or zero") {
  const nlohmann::json object = {{"text", "7"}, {"integer", -7}, {"fraction", 1.5}};
  CHECK(kubeloop::api::text_at(object, "text") == "7");
  CHECK(kubeloop::api::number_at(object, "integer") == -7);
  for (const char* name : {"integer", "absent", ""}) CHECK(kubeloop::api::text_at(object, name).empty());
  for (const char* name : {"text", "fraction", "absent"}) CHECK(kubeloop::api::number_at(object, name) == 0);
  CHECK(kubeloop::api::text_at(object["text"], "text").empty());
}
