# SPDX-License-Identifier: Apache-2.0
"""Runs a command as on a kernel without Landlock."""
import ctypes
import errno
import os
import sys

seccomp = ctypes.CDLL("libseccomp.so.2")
seccomp.seccomp_init.restype = ctypes.c_void_p
ALLOW, ERRNO, LANDLOCK_CREATE_RULESET = 0x7fff0000, 0x50000, 444
rules = ctypes.c_void_p(seccomp.seccomp_init(ALLOW))
assert seccomp.seccomp_rule_add(rules, ERRNO | errno.ENOSYS, LANDLOCK_CREATE_RULESET, 0) == 0
assert seccomp.seccomp_load(rules) == 0
os.execvp(sys.argv[1], sys.argv[1:])
