# Configures only if this system has all that the build needs. tools/install_packages asks before it uses conda-forge.
cmake_minimum_required(VERSION 4.4)
include(../../../cmake/compiler.cmake)
project(probe CXX)
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
include(../../../cmake/dependencies.cmake)
