#include "server/platform/windows/security.hpp"

#include "server/platform/file_system.hpp"

#include <aclapi.h>
#include <sddl.h>

#include <array>
#include <system_error>

namespace sawt::platform {

namespace {

[[noreturn]] void throw_unknown_user() {
    throw std::system_error(static_cast<int>(::GetLastError()), std::system_category(), "cannot identify the user");
}

PSID current_user() {
    alignas(TOKEN_USER) static std::array<char, sizeof(TOKEN_USER) + SECURITY_MAX_SID_SIZE> buffer;
    static const PSID user = [] {
        HANDLE opened = nullptr;
        if (!::OpenProcessToken(::GetCurrentProcess(), TOKEN_QUERY, &opened)) throw_unknown_user();
        const unique_handle token(opened);
        DWORD bytes = 0;
        if (!::GetTokenInformation(opened, TokenUser, buffer.data(), buffer.size(), &bytes)) throw_unknown_user();
        return reinterpret_cast<const TOKEN_USER*>(buffer.data())->User.Sid;
    }();
    return user;
}

// The descriptor is kept until the process ends. "P" stops the parent folder's entries from being inherited.
SECURITY_ATTRIBUTES owner_only(const std::wstring& inheritance) {
    wchar_t* text = nullptr;
    if (!::ConvertSidToStringSidW(current_user(), &text)) throw_unknown_user();
    const local_memory<wchar_t> user(text);
    const std::wstring allow = L"(A;" + inheritance + L";FA;;;";
    const std::wstring rules = L"D:P" + allow + user.get() + L")" + allow + L"SY)";
    SECURITY_ATTRIBUTES attributes{sizeof attributes, nullptr, FALSE};
    if (!::ConvertStringSecurityDescriptorToSecurityDescriptorW(
            rules.c_str(), SDDL_REVISION_1, &attributes.lpSecurityDescriptor, nullptr))
        throw_unknown_user();
    return attributes;
}

// Administrators can read any file anyway, as root can.
bool is_trusted(PSID who, PSID owner) {
    return ::EqualSid(who, current_user()) || (owner != nullptr && ::EqualSid(who, owner)) ||
        ::IsWellKnownSid(who, WinLocalSystemSid) || ::IsWellKnownSid(who, WinBuiltinAdministratorsSid);
}

struct permissions {
    local_memory<void> descriptor;  // null if the file cannot be examined
    PSID owner = nullptr;
    ACL* entries = nullptr;  // null if everybody may do everything, as on exFAT
};

permissions permissions_of(const std::filesystem::path& file) {
    permissions found;
    PSECURITY_DESCRIPTOR descriptor = nullptr;
    if (::GetNamedSecurityInfoW(file.c_str(), SE_FILE_OBJECT, OWNER_SECURITY_INFORMATION | DACL_SECURITY_INFORMATION,
            &found.owner, nullptr, &found.entries, nullptr, &descriptor) == ERROR_SUCCESS)
        found.descriptor.reset(descriptor);
    return found;
}

}  // namespace

SECURITY_ATTRIBUTES* owner_only_file() {
    static SECURITY_ATTRIBUTES attributes = owner_only(L"");
    return &attributes;
}

SECURITY_ATTRIBUTES* owner_only_folder() {
    static SECURITY_ATTRIBUTES attributes = owner_only(L"OICI");
    return &attributes;
}

// The folder does not matter: Windows lets every user pass through a folder to a file whose name they know.
bool others_can_read(const std::filesystem::path& file) {
    const permissions found = permissions_of(file);
    if (!found.descriptor) return false;
    if (found.entries == nullptr) return true;
    for (DWORD i = 0; i < found.entries->AceCount; ++i) {
        void* any = nullptr;
        if (!::GetAce(found.entries, i, &any)) continue;
        auto* entry = static_cast<ACCESS_ALLOWED_ACE*>(any);
        if (entry->Header.AceType == ACCESS_ALLOWED_ACE_TYPE &&
            (entry->Mask & (FILE_READ_DATA | GENERIC_READ | GENERIC_ALL)) != 0 &&
            !is_trusted(&entry->SidStart, found.owner))
            return true;
    }
    return false;
}

std::string_view how_to_restrict_folder() { return "remove them on the Security tab of the folder's properties"; }

void match_permissions(const std::filesystem::path& side_file, const std::filesystem::path& database) {
    const permissions wanted = permissions_of(database);
    if (!wanted.descriptor || wanted.entries == nullptr) return;
    std::wstring name = side_file.native();
    ::SetNamedSecurityInfoW(name.data(), SE_FILE_OBJECT,
        DACL_SECURITY_INFORMATION | PROTECTED_DACL_SECURITY_INFORMATION, nullptr, nullptr, wanted.entries, nullptr);
}

}  // namespace sawt::platform
