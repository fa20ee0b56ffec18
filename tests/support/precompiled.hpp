// The precompiled header of all tests. No file may rely on it: each file includes what it uses.
#pragma once
#include <doctest/doctest.h>

#include "libs/client/precompiled.hpp"
