/* Spares a test's server the generation of its RSA key, which takes more processor time than the rest of a short test.
 *
 *   SAWT_KEY_FILE=/a/file LD_PRELOAD=./libtest_preload.so sawt serve
 *
 * The key is read from that file. If there is none, it is generated as usual and stored there. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static EVP_PKEY* read_key(const char* path, size_t bits) {
    FILE* file = fopen(path, "re");
    if (!file) return NULL;
    EVP_PKEY* key = PEM_read_PrivateKey(file, NULL, NULL, NULL);
    fclose(file);
    if (key && (size_t)EVP_PKEY_get_bits(key) == bits) return key;
    EVP_PKEY_free(key);
    return NULL;
}

/* Other servers may be reading the file, so it is replaced in one step. */
static void store_key(const char* path, EVP_PKEY* key) {
    char temporary[4096];
    snprintf(temporary, sizeof temporary, "%s.%d", path, (int)getpid());
    FILE* file = fopen(temporary, "we");
    if (!file) return;
    PEM_write_PrivateKey(file, key, NULL, NULL, 0, NULL, NULL);
    fclose(file);
    rename(temporary, path);
}

EVP_PKEY* EVP_PKEY_Q_keygen(OSSL_LIB_CTX* library, const char* query, const char* type, ...) {
    EVP_PKEY* (*generate)(OSSL_LIB_CTX*, const char*, const char*, ...);
    *(void**)&generate = dlsym(RTLD_NEXT, "EVP_PKEY_Q_keygen");
    const int is_rsa = strcmp(type, "RSA") == 0;
    va_list arguments;
    va_start(arguments, type);
    const size_t bits = is_rsa ? va_arg(arguments, size_t) : 0;
    const char* curve = strcmp(type, "EC") == 0 ? va_arg(arguments, const char*) : NULL;
    va_end(arguments);
    if (!is_rsa) return generate(library, query, type, curve);

    const char* path = getenv("SAWT_KEY_FILE");
    EVP_PKEY* key = path ? read_key(path, bits) : NULL;
    if (key) return key;
    key = generate(library, query, type, bits);
    if (key && path) store_key(path, key);
    return key;
}
