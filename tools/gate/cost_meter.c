// SPDX-License-Identifier: Apache-2.0
// Preloaded into any release of heapsum, this counts its allocations, with those of Z3, and the JVMs that it starts. All
// processes of a run add to the two words of the file that GATE_COST_FILE names. javac is left out, since a cache decides
// whether it runs.
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

void* __libc_malloc(size_t size);

enum { kAllocations, kJvmStarts, kCounts };
static uint64_t* counts;

__attribute__((constructor)) static void map_counts(void) {
  const char* name = getenv("GATE_COST_FILE");
  const int file = name == NULL ? -1 : open(name, O_RDWR | O_CLOEXEC);
  if (file < 0) return;
  void* mapped = mmap(NULL, kCounts * sizeof *counts, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (mapped != MAP_FAILED) counts = mapped;
  close(file);
}

static void count(int what) {
  if (counts != NULL) __atomic_fetch_add(&counts[what], 1, __ATOMIC_RELAXED);
}

void* malloc(size_t size) {
  count(kAllocations);
  return __libc_malloc(size);
}

int execve(const char* program, char* const words[], char* const environment[]) {
  const char* name = strrchr(program, '/');
  if (name != NULL && strcmp(name, "/java") == 0) count(kJvmStarts);
  return (int)syscall(SYS_execve, program, words, environment);
}
