/* Adapts Lua's configuration to WebAssembly without an operating system. */

#include <math.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LUA_USELONGLONG
#define LUAC_TRUST_BINARIES
#define luaall_c
#define LUA_CORE
#include "luaconf.h"

#define IMPORTED(name) __attribute__((import_module("host"), import_name(#name)))
#define EXPORTED(name) __attribute__((export_name(#name)))

/* Nothing is printed, and whatever would end the process ends the script. */
#define fprintf(...) ((void)0)
#define vfprintf(...) ((void)0)
#define exit(status) __builtin_trap()

/* There is no setjmp. A Lua error is a Java exception, which `protect` catches. */
struct lua_State;
typedef void (*ProtectedFunction)(struct lua_State *L, void *data);
IMPORTED(protect) void host_protect(ProtectedFunction function, struct lua_State *L, void *data);
IMPORTED(unwind) _Noreturn void host_unwind(void);

#undef LUAI_TRY
#undef LUAI_THROW
#undef luai_jmpbuf
#define LUAI_TRY(L, jump, statement) host_protect(f, L, ud)
#define LUAI_THROW(L, jump) host_unwind()
#define luai_jmpbuf int

EXPORTED(call_protected) void call_protected(ProtectedFunction function, struct lua_State *L, void *data) {
  function(L, data);
}

static bool expects_bytecode;

/* Integers have 64 bits, as in Redis. */
#undef LUA_INTEGER
#define LUA_INTEGER long long

static unsigned long long to_unsigned(double number) {
  return number >= 0x1p63 ? (unsigned long long)number : (long long)number;
}

/* For NaN and infinity, glibc sets the exponent to 0. This C library leaves it as it is. */
#define frexp(number, exponent) (*(exponent) = 0, frexp(number, exponent))

/* The C library converts numbers slowly, so common cases avoid it. */
static const double POWERS_OF_TEN[] = {1e0, 1e1, 1e2,  1e3,  1e4,  1e5,  1e6,  1e7,
                                       1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15};

static int format_number(char *text, double number, int precision) {
  double size = __builtin_fabs(number);
  if (size != __builtin_floor(size) || size >= POWERS_OF_TEN[precision]) {
    return sprintf(text, "%.*g", precision, number);
  }
  char digits[16];
  char *first = digits + sizeof digits;
  int64_t rest = (int64_t)size;
  do {
    *--first = '0' + rest % 10;
  } while ((rest /= 10) != 0);
  if (__builtin_signbit(number)) {
    *--first = '-';
  }
  int length = digits + sizeof digits - first;
  memcpy(text, first, length);
  text[length] = '\0';
  return length;
}

/* Up to 15 digits and their power of ten are exact, so one division rounds correctly. */
static double parse_number(const char *text, char **end) {
  const char *next = text + (*text == '-');
  const char *point = NULL;
  int64_t digits = 0;
  int count = 0;
  for (; count <= 15; next++) {
    if (*next >= '0' && *next <= '9') {
      digits = 10 * digits + (*next - '0');
      count++;
    } else if (*next == '.' && point == NULL) {
      point = next;
    } else {
      break;
    }
  }
  if (count == 0 || count > 15 || (*next | 0x20) == 'e' || (*next | 0x20) == 'x') {
    return strtod(text, end);
  }
  *end = (char *)next;
  double size = digits / POWERS_OF_TEN[point == NULL ? 0 : next - point - 1];
  return *text == '-' ? -size : size;
}

#undef lua_number2str
#undef lua_str2number
#define lua_number2str(text, number) format_number(text, number, 14)
#define lua_str2number parse_number

/* These replace the file fpconv.c of Lua CJSON. */
#define USE_INTERNAL_FPCONV
int fpconv_g_fmt(char *text, double number, int precision) { return format_number(text, number, precision); }
double fpconv_strtod(const char *text, char **end) { return parse_number(text, end); }
