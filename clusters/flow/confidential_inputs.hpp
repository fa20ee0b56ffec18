// Decides which texts of an input are confidential and which are names, by where they stand, and notes them
// (libs/base/noted_texts.hpp). A reader calls one of these before it reports anything about its input. They may be
// called from any thread, and do nothing unless the program notes texts.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <span>
#include <string>
#include <string_view>

#include "libs/api/codec/yaml_reader.hpp"

namespace kubeloop::simulator {

// A manifest, a scenario, a kustomization or a stored object. Confidential are the data of Secrets, the values and
// parameters of Flux and Argo CD, the literals of a secretGenerator, and the passwords in commands and URLs.
void note_document(const nlohmann::json& document);
// The same for a Secret, which need not say that it is one.
void note_secret(const nlohmann::json& secret);
// The same for all documents of a text. If it has a mistake, also for what the documents lack and a message may quote.
void note_documents(std::string_view text, const api::YamlReading& reading);

// All values in it, at any depth, are confidential.
void note_values(const nlohmann::json& values);
// The same for the text of a values file, which need not be valid.
void note_values_file(std::string_view text);
// A confidential text, which may be a whole file. Its lines and the values in them are confidential too.
void note_value(std::string_view text);
// NAME=VALUE, or a list of them as Helm's --set takes it.
void note_parameter(std::string_view setting);
// The words of any command. Confidential are the values of --set and of password flags, and the passwords in URLs.
void note_command(std::span<const std::string> words);

}  // namespace kubeloop::simulator
