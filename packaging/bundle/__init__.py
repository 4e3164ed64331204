"""Turns a release build into a folder that runs on any Linux system with glibc 2.34 or newer."""
